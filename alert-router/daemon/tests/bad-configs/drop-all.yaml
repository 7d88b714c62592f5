routes: {drop: true}
#> routes: this drops every alert; write `routes: {routes: [{match: [alertname=NAME], drop: true}]}`
