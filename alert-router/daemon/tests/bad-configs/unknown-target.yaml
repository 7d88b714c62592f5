routes:
  routes:
    - match: ['severity="critical"']
      targets: [phon]
#> routes.routes[0].targets: no target has this name (there are: preview): phon
