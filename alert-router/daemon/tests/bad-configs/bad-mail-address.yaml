mail:
  server: {host: mail.example.org}
  from: "not an address"
  to: {me: nobody}
#> mail.from: not a mail address: not an address
#> mail.to.me: not a mail address: nobody
