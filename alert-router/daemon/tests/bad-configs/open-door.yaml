listen: [":19193", "127.0.0.1:19194"]
#> listen: anyone who reaches this address could ring your phone: set endpoint.bearer_token_files or endpoint.basic_auth, or start with --allow-unauthenticated: :19193
