discord:
  phone: {webhook_url_file: "https://discord.com/api/webhooks/1/x"}
#> address-instead-of-file.yaml:2: expected the path of a file that contains the URL, found the URL itself in `discord.phone.webhook_url_file`
