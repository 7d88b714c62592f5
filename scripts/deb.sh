#!/bin/bash
# deb.sh [ARCHITECTURE...]: pack the static programs in dist/ (amd64 and arm64) as Debian packages, dist/PACKAGE_VERSION_ARCHITECTURE.deb. Needs only dpkg-deb.
# GJALLARHORN_DIST names another folder. The same sources give the same bytes: every time in a package is that of the last commit.
# The packages are compressed with xz. DPKG_DEB_COMPRESSOR_TYPE=none packs large debug programs faster.
# shellcheck source=scripts/release.sh
. "$(dirname "${BASH_SOURCE[0]}")/release.sh"
export DPKG_DEB_COMPRESSOR_TYPE=${DPKG_DEB_COMPRESSOR_TYPE:-xz}
dist=${GJALLARHORN_DIST:-dist}
maintainer="${DEBFULLNAME:-Gjallarhorn} <${DEBEMAIL:-nobody@gjallarhorn.invalid}>"
homepage=${GJALLARHORN_HOME:+$'\n'Homepage: $GJALLARHORN_HOME}
declare -A states=([gjallarhorn-exporter]=gjallarhorn [gjallarhorn-router]=gjallarhorn-router)
declare -A users=([gjallarhorn-exporter]=gjallarhorn-exporter [gjallarhorn-router]=gjallarhorn)
declare -A recommends=([gjallarhorn-exporter]=$'\nRecommends: dbus, smartmontools' [gjallarhorn-router]='')
declare -A summaries=(
  [gjallarhorn-exporter]='Prometheus exporter for ZFS, Raspberry Pi, MicroK8s and backups'
  [gjallarhorn-router]='alert router from Alertmanager to Discord, mail and other services'
)

# The manual, and the files that it gives as examples. They keep their paths, so that the links between them work.
manual=(README.md ARCHITECTURE.md CHANGELOG.md COMPARE.md docs rules/{runbooks,inhibitions.yaml} alert-router/router/router.example.yaml
  deploy/{alertmanager/alertmanager.yml,cluster/README.md,kubernetes,systemd})

put() { # MODE FILE DESTINATION
  install -D -m "$1" "$2" "$tree/$3"
}

# A text from standard input, compressed without a name and a time.
put_gz() { # DESTINATION
  mkdir -p "$tree/$(dirname "$1")"
  gzip -9n >"$tree/$1"
  chmod 644 "$tree/$1"
}

# Sets `program` to a command that runs on this machine: a program to be packed, the same under QEMU, or else one that is compiled for it.
runnable() { # PACKAGE
  local architecture runner
  for runner in env qemu-{aarch64,x86_64}{-static,}; do
    for architecture in "${architectures[@]}"; do
      program=("$runner" "$dist/${targets[$architecture]}/$1")
      if "${program[@]}" --version >/dev/null 2>&1; then return; fi
    done
  done
  cargo build --locked --target-dir target -p gjallarhorn-exporter -p gjallarhorn-router
  program=("target/debug/$1")
}

# Man page, completions, rules and dashboards are written by the program itself.
generated() { # PACKAGE
  local program
  runnable "$1"
  if [ "$1" = gjallarhorn-exporter ]; then
    "${program[@]}" rules "$tree/usr/share/$1/rules" >/dev/null
    "${program[@]}" dashboards "$tree/usr/share/$1/dashboards" >/dev/null
  else
    "${program[@]}" alerts schema | install -D -m 644 /dev/stdin "$tree/usr/share/$1/alerts.schema.json"
  fi
  "${program[@]}" schema | install -D -m 644 /dev/stdin "$tree/usr/share/$1/${1#gjallarhorn-}.schema.json"
  "${program[@]}" man | put_gz "usr/share/man/man1/$1.1.gz"
  "${program[@]}" completions bash | install -D -m 644 /dev/stdin "$tree/usr/share/bash-completion/completions/$1"
  "${program[@]}" completions zsh | install -D -m 644 /dev/stdin "$tree/usr/share/zsh/vendor-completions/_$1"
  "${program[@]}" completions fish | install -D -m 644 /dev/stdin "$tree/usr/share/fish/vendor_completions.d/$1.fish"
}

# A link to a file that is not shipped becomes its text, and the path of that file in the sources.
name_sources() { # FOLDER
  local page link file path
  while IFS=: read -r page link; do
    file=${page%/*}/${link%%#*}
    [ ! -e "$1/$file" ] || continue
    path=$(realpath -ms --relative-to="$1" "$1/$file")
    sed -zEi "s|\[([^][]*)\]\($link\)|\1 (\`$path\` in the sources)|g" "$1/$page"
  done < <(cd "$1" && grep -rHoP --include='*.md' '\]\(\K[\w./-]+(#[\w-]+)?(?=\))' . | sort -u)
}

documents() { # PACKAGE
  local file date
  date=$(LC_ALL=C date -uRd "@$SOURCE_DATE_EPOCH")
  find "${manual[@]}" -type f | while IFS= read -r file; do put 644 "$file" "usr/share/doc/$1/$file"; done
  # The results of test runs are not shipped. The manual links to them, and earlier releases had some of these paths.
  for file in benches/results/{performance,prove,quorum}.md; do
    printf 'These results of tests are in the sources of Gjallarhorn, in %s.\n' "$file" |
      install -D -m 644 /dev/stdin "$tree/usr/share/doc/$1/$file"
  done
  name_sources "$tree/usr/share/doc/$1"
  {
    printf 'Format: https://www.debian.org/doc/packaging-manuals/copyright-format/1.0/\nUpstream-Name: gjallarhorn\n\n'
    printf 'Files: *\nCopyright: The Gjallarhorn contributors\nLicense: MIT or Apache-2.0\n'
    printf ' On Debian systems the Apache License 2.0 is in /usr/share/common-licenses/Apache-2.0.\n .\n'
    sed 's/^$/./; s/^/ /' LICENSE-MIT
  } | install -D -m 644 /dev/stdin "$tree/usr/share/doc/$1/copyright"
  {
    printf '%s (%s) stable; urgency=medium\n\n  * See CHANGELOG.md.\n\n' "$1" "$version"
    printf ' -- %s  %s\n' "$maintainer" "$date"
  } | put_gz "usr/share/doc/$1/changelog.gz"
  # apt-listchanges shows this at an upgrade from a version before the one in its first line.
  {
    sed "s/@PACKAGE@/$1/g" deploy/debian/NEWS
    printf '\n -- %s  %s\n' "$maintainer" "$date"
  } | put_gz "usr/share/doc/$1/NEWS.Debian.gz"
}

control() { # PACKAGE ARCHITECTURE
  local script size
  size=$(du -sk --apparent-size "$tree/usr" "$tree/etc" | awk '{ n += $1 } END { print n }')
  mkdir "$tree/DEBIAN"
  for script in postinst prerm postrm; do
    sed "s/@PACKAGE@/$1/g; s/@CONFIG@/${1#gjallarhorn-}.yaml/g; s/@STATE@/${states[$1]}/g; s/@USER@/${users[$1]}/g" \
      "deploy/debian/$script" >"$tree/DEBIAN/$script"
    chmod 755 "$tree/DEBIAN/$script"
  done
  (cd "$tree" && find usr -type f -print0 | sort -z | xargs -0 md5sum) >"$tree/DEBIAN/md5sums"
  cat >"$tree/DEBIAN/control" <<CONTROL
Package: $1
Version: $version
Architecture: $2
Maintainer: $maintainer
Installed-Size: $size
Depends: init-system-helpers (>= 1.54~), passwd, systemd${recommends[$1]}
Section: net
Priority: optional$homepage
Description: ${summaries[$1]}
 One static program without dependencies, started as a service that has no
 rights of root. It works without configuration.
CONTROL
}

pack() { # PACKAGE ARCHITECTURE
  local file="$dist/$1_${version}_$2.deb" unit
  tree=$(mktemp -d)
  trap 'rm -rf "$tree"' EXIT
  put 755 "$dist/${targets[$2]}/$1" "usr/bin/$1"
  put 644 "deploy/systemd/$1.service" "usr/lib/systemd/system/$1.service"
  put 644 "deploy/debian/${1#gjallarhorn-}.yaml" "usr/share/$1/${1#gjallarhorn-}.yaml"
  put 644 "deploy/debian/${1#gjallarhorn-}.sysusers" "usr/lib/sysusers.d/$1.conf"
  mkdir -p "$tree/etc/gjallarhorn"
  if [ "$1" = gjallarhorn-router ]; then
    put 644 deploy/debian/alerts.yaml "usr/share/$1/alerts.yaml"
    put 644 rules/inhibitions.yaml "usr/share/$1/inhibitions.yaml"
  else
    for unit in gjallarhorn-smart.{service,timer}; do put 644 "deploy/systemd/$unit" "usr/lib/systemd/system/$unit"; done
    put 755 deploy/cluster/parts/offsite/rsync-verify "usr/share/$1/rsync-verify"
  fi
  printf '%s: %s\n' "$1" statically-linked-binary "$1" 'embedded-library libyaml *' |
    install -D -m 644 /dev/stdin "$tree/usr/share/lintian/overrides/$1"
  generated "$1"
  documents "$1"
  control "$1" "$2"
  find "$tree" -type d -exec chmod 755 {} +
  find "$tree" -exec touch --no-dereference --date="@$SOURCE_DATE_EPOCH" {} +
  dpkg-deb --root-owner-group --build "$tree" "$file" >/dev/null
  rm -rf "$tree"
  printf '%-50s %10d bytes\n' "$file" "$(stat -c %s "$file")"
}

[ $# -gt 0 ] || set -- amd64 arm64
architectures=("$@")
umask 022
for architecture; do
  for package in gjallarhorn-exporter gjallarhorn-router; do pack "$package" "$architecture"; done
done
