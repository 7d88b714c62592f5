listen: ["127.0.0.1:19193", "127.0.0.2:19193", ":19194", ":19193"]
endpoint: {bearer_token_files: [/etc/gjallarhorn/token]}
#> listen: these addresses overlap, keep one of them: 127.0.0.1:19193 and :19193
#> listen: these addresses overlap, keep one of them: 127.0.0.2:19193 and :19193
