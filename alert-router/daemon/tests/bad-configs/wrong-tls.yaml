mail:
  server: {host: localhost, tls: maybe}
  from: a@example.org
  to: {}
#> wrong-tls.yaml:2: unknown value `maybe` in `mail.server.tls` (known here: `starttls`, `tls`, `none`)
