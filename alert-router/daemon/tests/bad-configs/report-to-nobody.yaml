discord: {phone: {webhook_url_file: /url}}
weekly_report: true
#> weekly_report: expected names of Discord or mail targets (phone): true
