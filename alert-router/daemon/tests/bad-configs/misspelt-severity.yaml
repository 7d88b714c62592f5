routes: {routes: [{match: ['severity="Critical"'], reminder: 1h}]}
#> routes.routes[0].match: `Critical` is no severity; did you mean `critical`? If other alerts do have it, name both in a pattern, "critical|Critical": severity="Critical"
