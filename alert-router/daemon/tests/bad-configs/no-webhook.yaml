discord:
  phone: {}
#> no-webhook.yaml:2: missing key `webhook_url_file` in `discord.phone`
