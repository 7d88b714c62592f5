#!/bin/bash
# docs.sh: build the manual as a site with search, in target/manual/site. Fails if the site has a broken link.
# Links to source files lead into this checkout, or with GJALLARHORN_HOME to that repository, at TAG or main.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
scripts/setup.sh conda package
manual=target/manual
sources=file://$root
[ -z "${GJALLARHORN_HOME:-}" ] || sources=$GJALLARHORN_HOME/blob/${TAG:-main}
rm -rf $manual
scripts/docs.py copy $manual/source "$sources"
MDBOOK_LOG=warn tests/rig/peers/conda.sh mdbook build
scripts/docs.py check $manual/site
say "Open file://$root/$manual/site/index.html"
