discordSecret: discord
router:
  tokenSecret: token
  nodePort: 30193
  config: {external_url: "http://pi-1.lan:30193"}
  standby: {enabled: true, nodePort: 30194, config: {external_url: "http://pi-2.lan:30194"}}
