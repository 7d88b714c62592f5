# Only the router, without the Prometheus operator.
discordSecret: discord
router: {tokenSecret: token}
exporter: {enabled: false}
quorum: {enabled: false}
monitoring: {enabled: false}
networkPolicy: {enabled: false}
