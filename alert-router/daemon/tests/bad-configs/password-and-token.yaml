alertmanager_access:
  basic_auth: {username: router, password_file: /password}
  bearer_token_file: /token
#> alertmanager_access: a request has either basic_auth or bearer_token_file: both are set
