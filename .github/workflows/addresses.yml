# Other projects move and delete their charts, images and downloads. This opens those that deploy/ and the manual name.
name: addresses
on:
  schedule:
    - cron: '23 5 * * 1'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  addresses:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends curl python3-yaml skopeo
      - run: |
          helm=$(tests/rig/peers/conda.sh which helm)
          dirname "$helm" >>"$GITHUB_PATH"
      - run: /usr/bin/python3 scripts/addresses.py
