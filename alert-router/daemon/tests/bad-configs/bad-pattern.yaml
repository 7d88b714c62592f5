routes:
  routes:
    - match: ["node=~pi-("]
#> routes.routes[0].match: bad pattern: pi-(
