# yaml-language-server: $schema=/usr/share/gjallarhorn-router/router.schema.json
# The configuration of gjallarhorn-router. Without targets, alerts appear only on http://127.0.0.1:19193/preview.
# `sudo gjallarhorn-router setup` asks for Discord, mail, ntfy, Slack and Telegram, and writes them here. It keeps what you write yourself.
# All keys: /usr/share/doc/gjallarhorn-router/docs/router.md
#
# discord:
#   phone:
#     webhook_url_file: /etc/gjallarhorn/discord-url
