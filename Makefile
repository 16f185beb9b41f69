# Building needs only Go. Tests also need Node, npm, a C compiler and Chromium; tools/need installs
# the missing ones with apt-get, using sudo unless you are root.

GO         ?= go
# Set to true to skip rendering the lesson steps in make wasm.
STILLS     ?=
# Arguments for make run.
SERVE      ?= serve --demo
# Output folder, public URL and further flags for make site.
SITE       ?= .bin/site
BASE       ?=
SITE_FLAGS ?=
# Version for make release and make release-tag.
VERSION    ?= v0.0.0-dev
BENCHTIME  ?= 1s
# Random seed for make conformance and make soak (0 picks one), and the number of conformance scripts.
SEED       ?= 0
N          ?= 20000
# Number of random scripts for each client-go version in make versions.
SCRIPTS    ?= 400
# Module folder for make dropin.
DIR        ?=
# Suites for make peers (default: client-go,controller-runtime,kubernetes), and a bug to inject (1 to 3).
PEERS      ?=
FAULT      ?= 0
# Number of browser tests that run in parallel. Each needs about one core.
BROWSERS   ?= 2
# Duration of make soak.
DURATION   ?= 10m

# Built as a binary, because go tool would compile it for js when it checks the web app.
STATICCHECK = .bin/staticcheck
ACTIONLINT  = .bin/actionlint
# Packages that run in the web app but need no browser. They are also tested as WebAssembly on Node.
NODE_PACKAGES = $(addprefix ./,core core/trace core/state core/machine core/cluster core/sim scenarios wasm/model wasm/text wasm/tell wasm/player wasm/outline wasm/draw wasm/scrubber wasm/scene wasm/still \
                internal/analysis internal/analysis/explain internal/analysis/rules internal/controlloop/... internal/input internal/live/activity internal/ui/loopview internal/ui/search internal/ui/viewer)
# Packages with goroutines. server/render has none and is a hundred times slower with -race.
RACE_PACKAGES = $(addprefix ./,core/alarm/... core/priorityqueue/... core/workqueue/... core/cache/... core/informers/... core/clientgo/... server/... internal/cli/command internal/webapp/firstuse internal/recorder/instrument/hookruntime internal/cli/viewserver)
RACE_NOT      = server/render$$
# The browser tests of make test.
SMOKE = ^(TestKeysAndScrubberMoveThePlayhead|TestAPlaygroundSessionFollowsTheCommands|TestLiveShowsTheWholeStateTable)$$
TAGS  = browser cluster bench gallery install others snippets release soak versions

.PHONY: help run test test-all test-slow go-suites computing-suites test-cluster check compat docs snippets bench bench-page bench-server conformance versions dropin peers peers-kcm soak cover \
        wasm site release release-tag release-check install-check cluster fmt vet lint lint-modules lint-js unit oracles race node npm weight smoke browser browser-rest other-browsers clean

help: ## show this list
	@echo "Informerscope shows how a Kubernetes controller works. Targets:"
	@awk -F':.*## ' '/^[a-z-]+:.*## / { printf "  make %-15s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)
	@echo "To start, run make run and open the URL that it prints."

run: wasm ## build the web app and serve it with a simulated cluster
	$(GO) run ./cmd/informerscope $(SERVE)

wasm: ## build the web app into web/dist
	@echo "Building the web app"
	@$(GO) run ./build/webapp $(if $(filter true,$(STILLS)),-no-stills)

# wasm comes first because the root package embeds its output.
test: wasm check smoke ## run the linters, the unit tests and a browser smoke test

test-all: test test-slow ## run make test, compat, and the race, Node, browser and real-cluster tests

# The real-cluster and browser tests often wait, so other suites run beside each of them.
test-slow: wasm
	@tools/need node npm chromium axe mermaid gcc
	$(MAKE) -j2 -o wasm test-cluster go-suites
	$(MAKE) -j2 -o wasm browser-rest computing-suites

go-suites:
	$(MAKE) -j1 -o wasm compat oracles race recorder next

computing-suites:
	nice -n 19 $(MAKE) -j1 -o wasm node weight lint-modules

check: fmt vet lint lint-js unit ## run the linters and the unit tests

compat: ## check that the released API, commands, links and stored files still work
	cd tools/compat && $(GO) vet ./... && $(GO) test -count=1 ./...

docs: ## update the generated tables in docs/
	$(GO) test ./server/site -run TestDocsAreCurrent -update

test-cluster: wasm ## test against a real etcd and kube-apiserver (the first run builds them)
	@tools/need chromium
	tools/test-tagged cluster -count=1 -timeout 30m
	cd deploy && ../tools/test-tagged cluster -count=1
	cd server/clients && $(GO) test -tags cluster -count=1 ./...
	$(GO) test -tags 'browser cluster' -count=1 -timeout 30m -run RealAPIServer ./server/browser

snippets: wasm ## test embed snippets and hosting recipes in Hugo, nginx and others (installs 700 MB)
	@tools/need caddy chromium docusaurus ffmpeg hugo jekyll mkdocs nginx slidev
	$(GO) test -tags 'browser snippets' -count=1 -v -timeout 20m -run 'Snippet|Ffmpeg' ./server/browser ./server/render ./server/site ./server/serve

other-browsers: wasm ## test the web app and embeds in Firefox and WebKitGTK (installs them)
	@tools/need firefox webkit
	$(GO) test -tags 'browser others' -count=1 -v -timeout 20m -run OtherBrowsers ./server/browser

bench: weight ## benchmark the core and the web app; updates docs/benchmarks.md
	$(GO) test -run '^$$' -bench . -benchtime $(BENCHTIME) ./core/... ./wasm/... ./server/... ./internal/...
	@tools/need node chromium
	GOOS=js GOARCH=wasm $(GO) test -exec="$(CURDIR)/tools/node-exec" -run '^$$' -bench "TenThousand|Seek" ./wasm/scene ./wasm/model
	$(GO) test -tags 'browser bench' -count=1 -v -run 'FirstPicture|TenThousandKeys|AtRestCosts|LiveIsCheap|ExploredAtOnce|OneStepIsOnePicture|FreezesNothing' ./server/browser
	$(GO) test ./core/conformance -run TestBenchTable -tags bench -count=1 -timeout 60m -v
	cd core/conformance/priority && $(GO) test -run TestBenchTable -tags bench -count=1 -timeout 60m -v

bench-server: wasm ## compare the server with kubectl proxy; updates docs/benchmarks.md
	$(GO) build -o .bin/informerscope ./cmd/informerscope
	cd tools/bench && $(GO) run . -informerscope ../../.bin/informerscope -write ../../docs/benchmarks.md

bench-page: wasm ## compare load time with reveal.js, Mermaid and Excalidraw (installs 240 MB)
	@tools/need chromium peers
	$(GO) test -tags 'browser bench' -count=1 -v -timeout 30m -run BenchPage ./server/browser

conformance: ## compare the core with client-go and controller-runtime on N random scripts
	@mkdir -p .bin
	$(GO) test -c -o .bin/conformance.test ./core/conformance
	cd core/conformance && ../../.bin/conformance.test -test.run 'ClientGo|Fold' -seed=$(SEED) -scripts=$(N)
	cd core/conformance/priority && $(GO) test -count=1 -timeout 0 -v -run ControllerRuntime . -seed=$(SEED) -scripts=$(N)

versions: ## run the lessons on each supported client-go version; updates docs/versions.md
	$(GO) test -tags versions -count=1 -timeout 90m -v -run TableHolds ./core/versions -versions all -scripts $(SCRIPTS) -versions.update

dropin: ## run the Go module in DIR on this core instead of client-go's informers and queues
	@$(GO) run ./tools/peers dropin "$(DIR)"

peers: ## run upstream test suites on client-go and on this core; updates docs/upstream-tests.md
	nice -n 10 $(GO) run ./tools/peers run -suites "$(PEERS)" -fault $(FAULT) -write docs/upstream-tests.md

peers-kcm: ## benchmark kube-controller-manager on client-go and on this core (half an hour)
	$(GO) run ./tools/peers lay kubernetes
	$(GO) run ./tools/peers/kcm

soak: wasm ## run the server with random faults and 50 clients for DURATION, then with 30 browser tabs
	$(GO) test -tags soak -count=1 -v -timeout 0 -run TestSoak ./server/hub -soak $(DURATION) -soak.seed $(SEED)
	@tools/need chromium
	$(GO) test -tags 'browser soak' -count=1 -v -run ThirtyPages ./server/browser

cover: ## show the test coverage of core/; fails below 90%
	@tools/cover 90

site: wasm ## write the static site to SITE; set BASE to its public URL
	$(GO) run ./cmd/informerscope site -o $(SITE) --base "$(BASE)" $(SITE_FLAGS)

release: ## write archives, checksums, an SBOM and a krew manifest for VERSION to .bin/release
	@rm -rf .bin/release
	tools/release/run "$(VERSION)" .bin/release

release-tag: ## create the tag VERSION on a commit that adds the built web app to HEAD
	tools/release/tag "$(VERSION)"

release-check: ## test the output of make release: reproducibility, krew, container (installs buildah)
	@tools/need buildah
	@mkdir -p .bin
	$(GO) build -modfile=tools/pinned/release.mod -o .bin/ sigs.k8s.io/krew/cmd/krew sigs.k8s.io/krew/cmd/validate-krew-manifest
	VERSION="$(VERSION)" $(GO) test -tags release -count=1 -timeout 60m -v -run Release ./tools/release

install-check: ## install HEAD by commit, by tag and from an archive, and try each in Chromium
	@tools/need chromium
	$(GO) test -tags 'browser cluster install' -count=1 -v -timeout 60m -run TestInstall ./server/browser

cluster: ## run a local etcd and kube-apiserver until you press Ctrl-C
	$(GO) run ./cmd/informerscope testcluster

fmt:
	@out="$$(gofmt -l $$(git ls-files '*.go'))"; \
	if [ -n "$$out" ]; then echo "not formatted; run gofmt -w on:"; echo "$$out"; exit 1; fi
	$(GO) mod tidy -diff

vet:
	$(GO) vet ./...
	cd core/conformance/priority && $(GO) vet -tags 'bench cluster' ./...
	cd tools/bench && $(GO) vet ./...
	cd deploy && $(GO) vet -tags cluster ./...
	cd server/clients && $(GO) vet -tags cluster ./...
	$(GO) vet -tags browser ./web ./server/browser
	$(GO) vet -tags '$(TAGS)' ./...
	GOOS=js GOARCH=wasm $(GO) vet ./wasm/...
	$(GO) vet -tags ondemand ./core ./internal/ondemand ./scenarios ./web/locales

lint: $(STATICCHECK) $(ACTIONLINT)
	$(STATICCHECK) ./...
	$(STATICCHECK) -tags '$(TAGS)' ./...
	cd examples && ../$(STATICCHECK) ./...
	GOOS=js GOARCH=wasm $(STATICCHECK) ./wasm/...
	$(STATICCHECK) -tags ondemand -tests=false -checks inherit,-U1000 ./core ./internal/ondemand ./scenarios ./web/locales
	cd tools/compat && ../../$(STATICCHECK) ./...
	$(ACTIONLINT) .github/workflows/*.yml

# The modules that hold only tests and tools. Their dependencies make a first run too slow for make test.
lint-modules: $(STATICCHECK)
	for module in core/conformance/priority deploy server/clients tools/bench; do \
		(cd $$module && $(CURDIR)/$(STATICCHECK) -tags '$(TAGS)' ./...) || exit 1; \
	done

lint-js:
	@tools/need node lint
	tools/lint-js

$(STATICCHECK): tools/pinned/go.mod
	$(GO) build -modfile=$< -o $@ honnef.co/go/tools/cmd/staticcheck

$(ACTIONLINT): tools/pinned/go.mod
	$(GO) build -modfile=$< -o $@ github.com/rhysd/actionlint/cmd/actionlint

unit:
	@tools/need node # runs embed.js
	$(GO) test ./...
	cd core/conformance/priority && $(GO) test ./...
	cd deploy && $(GO) test ./...

# The lessons on the oldest and the newest supported client-go.
oracles:
	tools/test-tagged versions -timeout 30m

race:
	@tools/need gcc
	$(GO) test -race $$($(GO) list $(RACE_PACKAGES) | grep -v "$(RACE_NOT)")

node:
	@tools/need node
	GOOS=js GOARCH=wasm $(GO) test -timeout 45m -exec="$(CURDIR)/tools/node-exec" $(NODE_PACKAGES)

npm:
	@tools/need npm

# The size budgets, and the vendored npm packages.
weight: npm wasm
	$(GO) test -tags browser -count=1 -timeout 45m -v -run 'Budget|Vendored' ./web ./build/webapp

browser: smoke browser-rest

smoke: wasm
	@tools/need chromium
	$(GO) test -tags browser -count=1 -run '$(SMOKE)' ./server/browser

browser-rest: wasm
	@tools/need chromium axe mermaid
	$(GO) test -tags browser -count=1 -timeout 45m -parallel $(BROWSERS) -skip '$(SMOKE)' ./server/browser

clean:
	rm -rf .bin web/dist/stills
	find web/dist -type f ! -name .keep -delete

include $(wildcard build/make/*.mk)
