#!/bin/bash
# dumps.sh KIND FOLDER [PACKAGE]: writes the dumps that a real program makes into FOLDER, one for each of its options that changes their frame.
#
# KIND: postgres, mysql (also for MariaDB), sqlite or archives. The programs are those of PATH, or of a PACKAGE of conda-forge.
# A database server runs in a temporary folder, has no port, and ends with this script. Root runs it as nobody.
# A file in FOLDER/marked has a closing mark. One in FOLDER/unmarked has none, or none that can be told from its beginning.
set -euo pipefail
kind=$1
out=$(realpath "$2")
mkdir -p "$out/marked" "$out/unmarked"
work=$(mktemp -d)
chmod 777 "$work"
cd "$work"
server=
trap '[ -z "$server" ] || { kill "$server"; wait; }; rm -rf "$work"' EXIT
as_user=()
[ "$(id -u)" != 0 ] || as_user=(setpriv --reuid nobody --regid nogroup --clear-groups)

# The user nobody may not be able to reach the cache, so the package is unpacked here.
if [ -n "${3:-}" ]; then
  micromamba create --quiet --yes --prefix "$work/programs" --override-channels --channel conda-forge "$3" tzdata
  PATH=$work/programs/bin:$PATH
fi

# The rows quote the closing marks, as those of a wiki about backups would.
rows() {
  for row in $(seq 1500); do
    echo "insert into pages values ($row, 'page $((row * 7919))"
    printf '%s\n' 'COMMIT;' '--' '-- PostgreSQL database dump complete' '--' '' "-- Dump completed on 2026-12-18 12:00:00');"
  done
}

wait_for() {
  for _ in $(seq 600); do
    "$@" >/dev/null 2>&1 && return
    sleep 0.2
  done
  cat log >&2
  return 1
}

# Leaves out an option that this version does not have.
optional() { # FILE COMMAND...
  "${@:2}" >"$out/$1" 2>/dev/null || rm "$out/$1"
}

with_postgres() {
  PATH=$PATH:$(printf ':%s' /usr/lib/postgresql/*/bin)
  export PGHOST=$work PGUSER=postgres
  "${as_user[@]}" initdb --no-sync -U postgres -A trust data >log
  "${as_user[@]}" postgres -D data -k "$work" -h '' -F >log 2>&1 &
  server=$!
  wait_for psql -c 'create database wiki'
  { echo 'begin; create table pages (id int primary key, text text);'; rows; echo 'commit;'; } | psql -q wiki
  psql -qc 'create database zoo'

  pg_dump wiki >"$out/marked/plain.sql"
  for option in clean create schema-only data-only no-owner no-comments verbose; do
    pg_dump "--$option" wiki >"$out/marked/$option.sql" 2>/dev/null
  done
  for option in clean globals-only schema-only verbose; do
    pg_dumpall "--$option" >"$out/marked/all-$option.sql" 2>/dev/null
  done
  pg_dumpall >"$out/marked/all.sql"
  # `docker exec -t` ends each line so, and mixes in what is meant for the terminal.
  pg_dumpall | sed 's/$/\r/' >"$out/marked/all-terminal.sql"
  pg_dump --verbose wiki 2>&1 | sed 's/$/\r/' >"$out/unmarked/verbose-terminal.sql"
  { pg_dumpall --globals-only; pg_dump wiki; } >"$out/unmarked/two.sql"
  { pg_dump wiki; pg_dumpall --globals-only; echo 'Backup finished'; } >"$out/unmarked/two-and-a-line.sql"
  pg_dump -Z 6 wiki >"$out/marked/own.sql.gz"
  pg_dump -Ft wiki >"$out/marked/format.tar"
  pg_dump -Fc wiki >"$out/unmarked/custom.dump"
  pg_dump -Fc -Z 0 wiki >"$out/unmarked/custom.sql"
  pg_restore -f "$out/marked/restored.sql" "$out/unmarked/custom.dump"
  # These write line feeds as they are, so nothing tells a quoted mark from the real one.
  psql -qc "update pages set text = replace(text, '--', '')" wiki
  for option in inserts column-inserts; do pg_dump "--$option" wiki >"$out/marked/$option.sql"; done
  pg_basebackup -Ft -X fetch -D - | gzip -1 >"$out/unmarked/base.tar.gz"
}

with_mysql() {
  PATH=$PATH:/usr/sbin
  local client=(--no-defaults --socket "$work/socket" --user root) own=(--no-defaults --datadir="$work/data")
  if mysqld --version | grep -q MariaDB; then
    "${as_user[@]}" mariadb-install-db "${own[@]}" --auth-root-authentication-method=normal --skip-test-db >log 2>&1
  else
    "${as_user[@]}" mysqld "${own[@]}" --initialize-insecure >log 2>&1
  fi
  "${as_user[@]}" mysqld "${own[@]}" --socket "$work/socket" --pid-file="$work/pid" --skip-networking --loose-mysqlx=off >log 2>&1 &
  server=$!
  wait_for mysql "${client[@]}" -e 'create database wiki'
  { echo 'create table pages (id int primary key, text text); begin;'; rows; echo 'commit;'; } | mysql "${client[@]}" wiki

  mysqldump "${client[@]}" wiki >"$out/marked/plain.sql" 2>/dev/null
  for option in skip-dump-date skip-extended-insert skip-opt single-transaction no-data databases routines compatible=ansi; do
    optional "marked/$option.sql" mysqldump "${client[@]}" "--$option" wiki
  done
  for option in compact skip-comments xml; do
    optional "unmarked/$option.sql" mysqldump "${client[@]}" "--$option" wiki
  done
  optional marked/all.sql mysqldump "${client[@]}" --all-databases
  optional marked/pump.sql mysqlpump "${client[@]}" wiki
  mysqldump "${client[@]}" wiki 2>/dev/null | sed 's/$/\r/' >"$out/marked/terminal.sql"
  MYSQL_PWD='' mysqldump "${client[@]}" --password= wiki >"$out/marked/warning.sql" 2>&1
}

with_sqlite() {
  { echo 'create table pages (id int primary key, text text); begin;'; rows; echo 'commit;'; } | sqlite3 wiki.db
  sqlite3 wiki.db .dump >"$out/marked/plain.sql"
  sqlite3 wiki.db '.dump pages' >"$out/marked/table.sql"
  sqlite3 wiki.db '.dump --preserve-rowids' >"$out/marked/rowids.sql"
  sqlite3 wiki.db '.dump --data-only' >"$out/unmarked/data-only.sql"
  # Its rows end with the closing mark where a reader cannot tell them from it.
  sqlite3 wiki.db '.dump --newlines' >"$out/unmarked/newlines.sql"
  sqlite3 wiki.db 'create virtual table words using fts5(text)'
  sqlite3 wiki.db .dump >"$out/marked/virtual.sql"
  sqlite3 wiki.db ".backup $out/unmarked/copy.sqlite3"
}

with_archives() {
  mkdir -p "home/$(printf 'long%.0s' $(seq 40))"
  rows >home/pages.sql
  head -c 30000 /dev/zero >home/zeros
  head -c 20000 /dev/urandom >home/photo.jpg
  tar cf home/inner.tar home/zeros
  truncate -s 20M home/sparse
  for block in 1 3 5 7 9 11 13; do echo data | dd of=home/sparse bs=1M seek="$block" conv=notrunc status=none; done
  ln -s pages.sql home/link
  ln home/pages.sql home/hard
  mkdir plain
  cp home/pages.sql home/zeros home/photo.jpg plain

  for format in gnu oldgnu pax; do tar c --sparse --format="$format" home >"$out/marked/$format.tar"; done
  tar c --format=ustar plain >"$out/marked/ustar.tar"
  tar c -b 1 plain >"$out/marked/one-block.tar"
  tar c -g list plain >"$out/marked/listed.tar"
  tar c --xattrs plain >"$out/marked/xattrs.tar"
  tar c -V label plain >"$out/unmarked/label.tar"
  tar c --format=v7 plain >"$out/unmarked/v7.tar"
  tar c plain >appended.tar && tar rf appended.tar home/photo.jpg && cp appended.tar "$out/marked"
  bsdtar cf - home >"$out/marked/bsd.tar"
  busybox tar c plain >"$out/marked/busybox.tar"
  python3 -m tarfile -c "$out/marked/python.tar" plain
  bsdtar czf - home | cat >"$out/marked/bsd.tgz"
  tar c --sparse --zstd home >"$out/marked/gnu.tar.zst"

  zip -qr "$out/marked/plain.zip" plain
  zip -qr0 - plain | cat >"$out/marked/piped.zip"
  zip -qr -fz "$out/marked/zip64.zip" plain
  echo 'A comment' | zip -qrz "$out/marked/comment.zip" plain
  zip -qr -P secret "$out/marked/password.zip" plain
  bsdtar c --format zip -f - plain | cat >"$out/marked/bsd.zip"
  xz -c home/pages.sql >"$out/marked/plain.sql.xz"
  xz -c -T2 --block-size=20KiB --check=sha256 home/pages.sql >"$out/marked/blocks.sql.xz"
  { xz -c home/pages.sql; head -c 8 /dev/zero; } >"$out/marked/padded.sql.xz"
  bsdtar cJf - plain | cat >"$out/marked/bsd.tar.xz"
  bsdtar cjf - plain | cat >"$out/marked/bsd.tar.bz2"
  # The closing mark of bzip2 begins at any bit.
  for lines in $(seq 9001 9016); do head -n "$lines" home/pages.sql | bzip2 >"$out/marked/$lines.sql.bz2"; done

  mkdir -m 700 keys
  gzip -c home/pages.sql | gpg -q --batch --passphrase secret --homedir keys -c >"$out/unmarked/encrypted.sql.gz"
  echo short | gpg -q --batch --passphrase secret --homedir keys -ca >"$out/unmarked/armoured.sql.gz"
  echo short | openssl enc -aes-256-cbc -pbkdf2 -k secret -a >"$out/unmarked/base64.sql.gz"
}

case $kind in
  postgres | mysql | sqlite | archives) "with_$kind" ;;
  *) sed -n '2,6s/^# \{0,1\}//p' "$0" >&2; exit 64 ;;
esac
