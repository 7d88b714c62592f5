listen: []
#> listen: at least one address is needed
