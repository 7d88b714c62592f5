# Each verb is one script; `make help` lists them.
.PHONY: help run demo test test-system prove bench lint docs pictures deb images sbom package push release
# The last line of `make push` is the version, also when `make prove` calls it.
MAKEFLAGS += --no-print-directory

help: ## this list
	@sed -n 's/^\([a-z-]*\):.*## /\1	/p' Makefile | expand -t 14

run: ## the whole chain on this machine, in the foreground (HOUSE=1 shows a recorded house, INCIDENT=1 an incident in it)
	@scripts/run.sh

demo: ## the same with a real pool in a virtual machine: a disk is pulled and put back
	@scripts/demo.sh

test: ## the tests that need only Rust and a C compiler
	@scripts/test.sh

test-system: ## the tests with real Prometheus, dqlite and the charts; needs root
	@scripts/test-system.sh

prove: ## the long tests that protect a release (STEPS=REGEX selects others, LIST=1 only lists them)
	@scripts/prove.sh

bench: ## side by side with real peers; results in benches/results (BENCHES='NAME...' selects some)
	@scripts/bench.sh

lint: ## formatting, clippy, cargo-deny, ruff, mypy, shellcheck, actionlint
	@scripts/lint.sh

docs: ## the manual as a site with search, in target/manual/site
	@scripts/docs.sh

pictures: ## the pictures in docs/images, from the recorded house
	@scripts/pictures.sh

deb: ## static programs and Debian packages for amd64 and arm64, in dist (ARCH=arm64 for one)
	@PARTS=deb scripts/package.sh $(ARCH)

images: ## static programs and container images, in dist (ARCH as for deb)
	@PARTS=images scripts/package.sh $(ARCH)

sbom: ## the lists of dependencies, in dist
	@PARTS=sbom scripts/package.sh

package: ## deb, images and sbom
	@scripts/package.sh $(ARCH)

push: ## both images and the chart, to REGISTRY=HOST/PATH; writes the files for Flux and Argo CD to dist
	@scripts/push.sh $(ARCH)

release: ## what the workflow does for TAG=vVERSION: push, and the files of the release in dist/release
	@scripts/publish.sh
