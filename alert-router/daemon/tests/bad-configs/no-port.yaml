listen: ["127.0.0.1"]
#> listen: expected HOST:PORT or :PORT, such as 127.0.0.1:19193: 127.0.0.1
