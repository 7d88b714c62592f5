# A tag such as v0.8.0 pushes the images and the chart to GHCR, makes a release with the packages, and publishes the manual: see CONTRIBUTING.md.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/test.yml
  release:
    needs: test
    permissions:
      contents: write
      packages: write
    runs-on: ubuntu-latest
    timeout-minutes: 90
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v4
      - run: rustup default 1.95
      - name: Refuse to write over the images of a release
        run: if gh release view "$GITHUB_REF_NAME"; then exit 1; fi
      - run: make release
        env:
          TAG: ${{ github.ref_name }}
          REGISTRY: ghcr.io/${{ github.repository_owner }}
          REGISTRY_USER: ${{ github.actor }}
          REGISTRY_PASSWORD: ${{ github.token }}
          APT_SIGNING_KEY: ${{ secrets.APT_SIGNING_KEY }}
          GJALLARHORN_HOME: ${{ github.server_url }}/${{ github.repository }}
      # gh keeps the release a draft until all files are attached.
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --title "$GITHUB_REF_NAME" --notes-file dist/release-notes.md dist/release/*
  manual:
    needs: release
    permissions:
      contents: read
      pages: write
      id-token: write
    runs-on: ubuntu-latest
    timeout-minutes: 15
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - run: make docs
        env:
          TAG: ${{ github.ref_name }}
          GJALLARHORN_HOME: ${{ github.server_url }}/${{ github.repository }}
      - uses: actions/upload-pages-artifact@v3
        with: {path: target/manual/site}
      - id: pages
        uses: actions/deploy-pages@v4
