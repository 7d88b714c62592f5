routes:
  routes:
    - {match: [alertname=Noisy], drop: true, targets: [preview]}
#> routes.routes[0]: a route with `drop` has no `targets`, `continue`, `fallback`, `reminder` or `quiet_hours`
