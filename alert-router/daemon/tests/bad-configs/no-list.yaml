listen: 127.0.0.1:19193, 127.0.0.2:19193
#> no-list.yaml:1: this may be one value or several; write `listen: [127.0.0.1:19193, 127.0.0.2:19193]` or `listen: ["127.0.0.1:19193, 127.0.0.2:19193"]` in `listen`
