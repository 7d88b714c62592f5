discord:
  phone: {webhook_url: "https://discord.com/api/webhooks/1/x"}
#> url-instead-of-file.yaml:2: unknown key `webhook_url` in `discord.phone`; did you mean `webhook_url_file`? (known here: `webhook_url_file`, `mentions`, `thread_id`, `allow_http_loopback`, `extra_root_file`)
