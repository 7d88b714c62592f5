# A tag such as v0.2.0 makes a release with the packages and the chart, and publishes the images.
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
      GJALLARHORN_HOME: ${{ github.server_url }}/${{ github.repository }}
      IMAGES: ghcr.io/${{ github.repository_owner }}
    steps:
      - uses: actions/checkout@v4
      - run: rustup default 1.95
      - run: make package
      - run: |
          sed -i "s|registry: localhost/gjallarhorn|registry: ${IMAGES,,}|" deploy/helm/gjallarhorn/values.yaml
          helm package deploy/helm/gjallarhorn --destination dist
      - run: gh release create "$GITHUB_REF_NAME" --title "$GITHUB_REF_NAME" --notes-file CHANGELOG.md dist/*.deb dist/*.tgz dist/*.cdx.json dist/SHA256SUMS
      - run: |
          skopeo login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for file in dist/*.oci.tar; do
            name=$(basename "$file" .oci.tar)
            skopeo copy --all "oci-archive:$file" "docker://${IMAGES,,}/${name%_*}:${name##*_}"
          done
