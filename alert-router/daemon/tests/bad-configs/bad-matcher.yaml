routes:
  routes:
    - match: ["severity"]
#> routes.routes[0].match: not a matcher (name="value", !=, =~, !~): severity
