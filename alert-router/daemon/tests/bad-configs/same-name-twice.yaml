discord:
  me: {webhook_url_file: /x}
mail:
  server: {host: localhost}
  from: a@example.org
  to: {me: b@example.org}
#> two targets have the same name: me
