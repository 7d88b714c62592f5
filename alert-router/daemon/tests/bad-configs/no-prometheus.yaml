prometheus: http://me:secret@odin:9090
#> prometheus: expected a URL such as http://127.0.0.1:9090; a password belongs in `prometheus_access`
