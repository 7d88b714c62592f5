external_url: https://home.example.org/alerts
#> external_url: anyone who reaches it could end your alerts. Give Alertmanager a token, and then name its file in endpoint.bearer_token_files. The steps are under "The token" in docs/alertmanager.md
