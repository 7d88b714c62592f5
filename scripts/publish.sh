#!/bin/bash
# publish.sh: make the release TAG. Pushes its images and chart with push.sh, and then puts the files to attach into dist/release and
# the notes into dist/release-notes.md. The attached files are also an apt source.
#
#   TAG               v and the version in Cargo.toml
#   GJALLARHORN_HOME  the URL of the repository on GitHub
#   APT_SIGNING_KEY   a secret OpenPGP key without a passphrase, as text
# shellcheck source=scripts/release.sh
. "$(dirname "${BASH_SOURCE[0]}")/release.sh"
rm -rf dist/release dist/release-notes.md
[ "${TAG:-}" = "v$version" ] || fail "The tag is ${TAG:-missing}, but Cargo.toml has the version $version. Its tag is v$version." 64
for name in REGISTRY GJALLARHORN_HOME APT_SIGNING_KEY; do
  [ -n "${!name:-}" ] || fail "$name is not set. See \"Releases\" in CONTRIBUTING.md." 64
done
notes=$(awk -v heading="## $version" '/^## / { is_in = $0 == heading; next } is_in' CHANGELOG.md)
[ -n "$notes" ] || fail "CHANGELOG.md has no section $version." 64

scripts/setup.sh apt-source
work=$(mktemp -d)
files=$work/release
export GNUPGHOME=$work/keys
trap 'gpgconf --kill gpg-agent; rm -rf "$work"' EXIT
mkdir -m 700 "$GNUPGHOME"
mkdir "$files"
if ! gpg --batch --quiet --import <<<"$APT_SIGNING_KEY" || ! gpg --batch --pinentry-mode error --sign </dev/null >/dev/null; then
  fail "APT_SIGNING_KEY cannot sign. It must be a secret key without a passphrase. See \"Releases\" in CONTRIBUTING.md." 64
fi
# The build runs the scripts of other crates.
unset APT_SIGNING_KEY

# A repository without directories, because a release has none. GitHub redirects `latest` to the newest release.
apt_source() (
  cd "$files"
  apt-ftparchive packages . | sed 's|^Filename: \./|Filename: |' >Packages
  apt-ftparchive -o APT::FTPArchive::Release::Origin=Gjallarhorn release . | gpg --batch --clearsign >"$work/InRelease"
  mv "$work/InRelease" .
  printf 'Types: deb\nURIs: %s/releases/latest/download/\nSuites: /\nSigned-By:\n' "$GJALLARHORN_HOME" >gjallarhorn.sources
  gpg --armor --export | sed 's/^$/./; s/^/ /' >>gjallarhorn.sources
)

PARTS='deb sbom' scripts/package.sh
cp dist/*_"$version"_*.deb dist/*_"$version".cdx.json "$files"
apt_source
RELEASE_DIRECTORY=$files scripts/push.sh >/dev/null
(cd "$files" && sha256sum -- * >../SHA256SUMS && mv ../SHA256SUMS .)
# The page of a release has another base for relative links.
sed -E "s#\]\(([^):]+)\)#]($GJALLARHORN_HOME/blob/$TAG/\1)#g" <<<"$notes" >dist/release-notes.md
mv "$files" dist/release
say "All is pushed. The files of $TAG are in $root/dist/release."
