#!/bin/bash
# python.sh SCRIPT ARG...: run Python with discord.py and jsonschema, which their makers publish on PyPI. They are installed into the cache.
# shellcheck source=tests/rig/peers/cache.sh
. "$(dirname "${BASH_SOURCE[0]}")/../peers/cache.sh"
target=$cache/discord.py-2.7.1

build() {
  python3 -m venv --clear "$target"
  "$target/bin/pip" install --quiet discord.py==2.7.1 jsonschema==4.25.1
}

build_once "$target"
exec "$target/bin/python" -I -u "$@"
