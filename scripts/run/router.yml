# Configuration of the router for `make run`. scripts/run/chain.sh replaces the names between @ signs and adds Discord and mail.
listen: ["@HERE@:19193"]
state_dir: @STATE@/router
endpoint:
  bearer_token_files: [@STATE@/token]
# Messages have buttons only with this address. They work in a browser on this machine.
external_url: http://@HERE@:19193
# The router listens only on this machine.
login: false
preview: true
prometheus: http://@HERE@:19090
alertmanagers: ["http://@HERE@:19093"]
senders:
  alertmanager: {expect_rules: true}
timing:
  quiet_hours: off
  # Short, so that the first message appears immediately in the preview.
  settle: @SETTLE@
