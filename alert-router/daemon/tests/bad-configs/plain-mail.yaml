mail:
  server: {host: mail.example.org, tls: none, username: a, password_file: /p}
  from: a@example.org
  to: {me: b@example.org}
#> mail.server: `tls: none` would send the password to mail.example.org unencrypted. Use `tls: starttls`, or remove `username` and `password_file`
