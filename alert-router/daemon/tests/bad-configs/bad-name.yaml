discord:
  "my phone": {webhook_url_file: /x}
#> a target's name may contain letters, digits, `-` and `_`, at most 64: my phone
