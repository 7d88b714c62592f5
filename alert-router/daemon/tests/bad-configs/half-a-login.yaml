mail:
  server: {host: localhost, username: a}
  from: a@example.org
  to: {me: b@example.org}
#> mail.server: username and password_file belong together: only one is set
