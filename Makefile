# Building needs only Go. make test also needs Chrome or Chromium ($CHROME selects one), and the other tests
# need Node 26, npm and a C compiler. tools/need installs the missing ones with Homebrew, or with apt-get and sudo.
# Without Homebrew, install Node yourself.

GO         ?= go
# Set to true to skip rendering the lesson steps in make wasm.
STILLS     ?=
# Set to false to leave the source of client-go and controller-runtime out of make wasm.
LISTINGS   ?=
# Brotli quality for make wasm, from 0 to 11 (default: 9; releases use 10).
BROTLI     ?=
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
# Duration of make soak.
DURATION   ?= 10m

MODULE      = github.com/informerscope/informerscope
COMMAND     = .bin/informerscope$(shell $(GO) env GOEXE)
# The commit that is checked out, or nothing if a file differs from it.
COMMIT      = $(shell [ -n "$$(git status --porcelain 2>&1)" ] || git rev-parse HEAD 2>/dev/null)
BUILD_TOOL  = .bin/build-webapp
# Built as a binary, because go tool would compile it for js when it checks the web app.
STATICCHECK = .bin/staticcheck
ACTIONLINT  = .bin/actionlint
SOURCEVET   = .bin/sourcevet
# Packages that run in the web app but need no browser. They are also tested as WebAssembly on Node.
NODE_PACKAGES = $(addprefix ./,core core/trace core/state core/machine core/cluster core/sim scenarios internal/story/timeline internal/text internal/story/tell internal/screen/router internal/canvas/outline internal/canvas/draw internal/diagram/scrubber internal/diagram/scene internal/canvas/svgwriter \
                internal/diagnosis/analysis internal/diagnosis/analysis/explain internal/diagnosis/analysis/rules core/controlloop/... internal/diagnosis/input internal/screen/live/activity internal/diagram/loop internal/diagram/pipeline internal/screen/diagnosis/viewer \
                $(addprefix internal/screen/,playground route search share stage))
# The other modules that CI compiles and lints.
MODULES = internal/testing/conformance/priority deploy examples lab internal/testing/clients tools/bench tools/compat tools/pinned
# Packages whose cluster tests depend on the version of Kubernetes.
PINNED_CLUSTER_PACKAGES = ./core/informers ./server/gate ./internal/cli/testcluster
# Packages whose random sweeps take many minutes with -race, so make race tests them with -short.
RACE_SHORT_PACKAGES = ./internal/testing/conformance
# Packages that mostly compute on one goroutine. make race runs only their tests that start others.
RACE_PARTIAL_PACKAGES = ./internal/cli/analyze ./internal/site ./wasm/page
RACE_PARTIAL_TESTS    = Anonymised|InterruptedExport|UnavailableAPI|OwnLessonsBecomePages|MouseAndFinger|EachEffectIsDone
# The library and the proxy, which the gate tests with -race.
RACE_CORE_PACKAGES = $(addprefix ./core/,cache informers priorityqueue workqueue) $(addprefix ./server/,gate hub room upstream)
# Packages that users compile with their own client-go, and those that read what these write.
NEWEST_PACKAGES = $(addprefix ./core/,cache/... clientgo informers priorityqueue trace workqueue) ./internal/diagnosis/input ./internal/recorder/instrument/hookruntime
TAGS = browser cluster bench gallery install others snippets release slow soak versions
# make test covers the main job: the core, the lessons, the diagram, the screens and the proxy.
MAIN_PACKAGES = core core/% scenarios internal/text internal/canvas/% internal/diagram internal/diagram/% internal/story/% internal/figure/film \
                internal/screen/% wasm/% $(addprefix server/,gate hub upstream) internal/cli/serve internal/testing/conformance
# Of those, it leaves search, the viewer, loads and PNG output to the gate.
SIDE_PACKAGES = internal/screen/search% internal/screen/diagnosis% core/chrome core/load% internal/story/loadsummary internal/canvas/raster
# It also leaves out the packages that need Kubernetes' typed clients or OpenAPI code, which take minutes to compile.
HEAVY_PACKAGES = core/clientgo core/controller core/sim/internal/factory internal/diagnosis/watches/changes tools/peers/kcm web/docs
ALL_PACKAGES   = $(patsubst $(MODULE)%,.%,$(shell $(GO) list -e ./...))
QUICK_PACKAGES = $(filter-out $(addprefix ./,$(SIDE_PACKAGES) $(HEAVY_PACKAGES)),$(filter $(addprefix ./,$(MAIN_PACKAGES)),$(ALL_PACKAGES)))
REST_PACKAGES  = $(filter-out $(QUICK_PACKAGES),$(ALL_PACKAGES))
# Packages with tests that make test shortens or leaves out.
SLOW_PACKAGES = $(filter $(ALL_PACKAGES),$(sort $(REST_PACKAGES) \
                $(shell git grep -lE 'testing\.Short\(\)|sweep\.InTurn|^//go:build slow' -- '*_test.go' | sed 's,^,./,; s,/[^/]*$$,,')))

# Compiling takes most of the time of the tests, and Go compiles a package again for each set of flags. All
# targets except the releases therefore share one set. It turns off debug information and the compiler's
# own threads, because go already compiles one package on each core. Each saves up to a tenth of the time.
USER_GOFLAGS := $(shell $(GO) env GOFLAGS)
ifeq ($(filter release% install-check,$(MAKECMDGOALS))$(findstring -gcflags,$(USER_GOFLAGS)),)
export GOFLAGS := $(USER_GOFLAGS) '-gcflags=all=-dwarf=false -c=1'
endif
# Fewer garbage collections in the Go tools save another tenth.
LESS_GC = env GOGC=400 GOMEMLIMIT=3GiB
# In these targets, the tests and the programs that they start also collect garbage less often.
LESS_GC_TARGETS = compat compat-all dependencies lab lint-all node oracles recorder test-cluster test-pinned-cluster unit-modules unit-newest unit-newest-all unit-slow vet-platforms weight
$(LESS_GC_TARGETS): export GOGC = 400
$(LESS_GC_TARGETS): export GOMEMLIMIT = 3GiB
# make lint-all vets the tests. A third process uses the time in which a test waits. With empty caches, tests
# that build programs can exceed Go's default timeout.
GO_TEST = $(GO) test -vet=off -timeout 45m -p $(shell echo $$(($$(getconf _NPROCESSORS_ONLN) + 1))) -toolexec '$(LESS_GC)'
RACE_TEST = tools/retry-detector-crash $(GO_TEST) -race

.PHONY: help help-all vet-platforms run command install test test-all test-slow test-cluster test-pinned-cluster dependencies check compat compat-all docs pictures snippets bench bench-page bench-server conformance versions dropin peers peers-kcm soak cover \
        wasm site release release-tag release-check install-check cluster fmt vet lint lint-all lint-js unit unit-quick unit-rest unit-modules unit-newest unit-newest-all unit-slow oracles race race-core node npm weight vendored other-browsers clean

MAIN_TARGETS = run|install|wasm|test|test-all|check|compat|docs|pictures|lessons|site|npm-package|cluster|help-all
# $(call list-targets,PATTERN) describes the targets whose names match.
list-targets = awk -F':.*[\#] ' '/^($(1)):.*[\#][\#] / { printf "  make %-19s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

help:
	@echo "Informerscope shows how a Kubernetes controller works. Targets:"
	@$(call list-targets,$(MAIN_TARGETS))
	@echo "To start, run make run and open the URL that it prints."

run: command ## build the web app and serve it with a simulated cluster; SERVE replaces the arguments "serve --demo"
	@$(COMMAND) $(SERVE)

install: command ## put the informerscope command, with its web app, in your PATH; GOBIN chooses the folder
	@tools/install $(COMMAND)

command: wasm
	@tools/progress "Compiling the informerscope command" $(LESS_GC) $(GO) build -ldflags='-s -w -X $(MODULE)/internal/cli/command.commit=$(COMMIT)' -o $(COMMAND) ./cmd/informerscope

wasm: ## build the web app into web/dist
	@echo "Building the web app. The first build takes a few minutes."
	@tools/progress "  compiling the build tool" $(LESS_GC) $(GO) build -ldflags='-s -w' -o $(BUILD_TOOL) ./build/webapp
	@$(LESS_GC) $(BUILD_TOOL) $(if $(BROTLI),-quality $(BROTLI)) $(if $(filter true,$(STILLS)),-no-stills) $(if $(filter false,$(LISTINGS)),-no-listings)

# wasm comes first because the root package embeds its output. unit-quick then compiles most of what smoke needs.
test: ## test the core against client-go, the lessons, the diagram, the screens, the proxy and the moving graph
	@tools/need chromium
	@$(MAKE) --no-print-directory BROTLI=5 wasm
	@$(MAKE) --no-print-directory -o wasm unit-quick
	@$(MAKE) --no-print-directory -o wasm smoke

test-all: ## run the full suites; .ci/run runs the shorter gate, and .ci/run STAGE runs one stage
	@.ci/run --all

test-slow:
	@.ci/run --slow

check: fmt unit vet lint lint-js ## run every package's unit tests with -short, go vet and staticcheck

compat: ## check that the documented API, commands, links and stored files still work
	cd tools/compat && $(GO_TEST) -count=1 -short ./...

# This also injects bugs, to check that the records detect them.
compat-all:
	cd tools/compat && $(GO_TEST) -count=1 ./...

docs: ## update the generated tables in docs/, the READMEs' animations and output, the lesson titles and the functions for search
	$(GO) test ./internal/screen/diagnosis -run TitlesAreCurrent -update
	$(GO) test ./internal/screen/search/funcsearch -run PlacesAreCurrent -update
	$(GO) test ./internal/site ./internal/cli/analyze ./internal/site/stills -run TestDocsAreCurrent -update
	$(GO) test ./internal/cli/command -run 'TestTheFirstCommandsWork|TestThePostGuideShows|TestTheSequenceGuideShows' -update

pictures: wasm docs ## redraw every picture of the READMEs and the manual
	@tools/need chromium
	$(GO_TEST) -tags browser -count=1 -run '^TestDocs' ./internal/testing/browser -pictures
	$(GO_TEST) -tags recorder -count=1 -run '^TestDocs' ./internal/cli/runcmd -update

test-cluster: wasm ## test against an installed etcd and kube-apiserver of any version
	@tools/need chromium
	@export KUBEBUILDER_ASSETS="$$(tools/find-cluster)" && \
	tools/test-tagged cluster '$(filter-out $(PINNED_CLUSTER_PACKAGES),$(ALL_PACKAGES))' -vet=off -count=1 -timeout 30m && \
	(cd deploy && ../tools/test-tagged cluster ./... -vet=off -count=1) && \
	$(GO_TEST) -tags 'browser cluster' -count=1 -run RealAPIServer ./internal/testing/browser

test-pinned-cluster: export KUBEBUILDER_ASSETS =
test-pinned-cluster: ## test against the pinned etcd and kube-apiserver (the first run builds them)
	tools/test-tagged cluster '$(PINNED_CLUSTER_PACKAGES)' -vet=off -count=1 -timeout 45m
	cd internal/testing/clients && $(GO_TEST) -tags cluster -count=1 ./...

snippets: npm-package ## test adapters, snippets and hosting recipes in Hugo, nginx and others (installs 1 GB)
	@tools/need astro caddy chromium docsify docusaurus ffmpeg hexo hugo jekyll mdbook mkdocs nginx slidev vitepress
	$(GO) test -tags 'browser snippets' -count=1 -v -timeout 70m -run 'Snippet|Ffmpeg' ./internal/testing/browser ./internal/cli/render ./internal/site ./internal/cli/serve

other-browsers: wasm ## test the web app and embeds in Firefox and WebKitGTK (installs them)
	@tools/need firefox webkit
	$(GO) test -tags 'browser others' -count=1 -v -timeout 20m -run 'OtherBrowsers|TestFirefox' ./internal/testing/browser

bench: weight ## benchmark the core and the web app; updates docs/benchmarks.md
	$(GO) test -run '^$$' -bench . -benchtime $(BENCHTIME) ./core/... ./wasm/... ./server/... ./internal/...
	@tools/need node chromium
	GOOS=js GOARCH=wasm $(GO) test -exec="$(CURDIR)/tools/node-exec" -run '^$$' -bench "TenThousand|Seek" ./internal/diagram/scene ./internal/story/timeline
	$(GO) test -tags 'browser bench' -count=1 -v -timeout 30m -run 'FirstPicture|LongestTask|FrameCost|TestTiming|LoadTiming|LiveIsCheap|LiveIndexByImage' ./internal/testing/browser
	tools/with-newest $(GO) test ./internal/testing/conformance -run TestBenchTable -tags bench -count=1 -timeout 60m -v
	cd internal/testing/conformance/priority && $(GO) test -run TestBenchTable -tags bench -count=1 -timeout 60m -v

bench-server: wasm ## compare the server with kubectl proxy; updates docs/benchmarks.md
	$(GO) build -o .bin/informerscope ./cmd/informerscope
	cd tools/bench && $(GO) run . -informerscope ../../.bin/informerscope -write ../../docs/benchmarks.md

bench-page: wasm ## compare load time with reveal.js, Mermaid and Excalidraw (installs 240 MB)
	@tools/need chromium peers
	$(GO) test -tags 'browser bench' -count=1 -v -timeout 30m -run BenchPage ./internal/testing/browser

conformance: ## compare the core with client-go and controller-runtime on N random scripts
	tools/with-newest $(GO) -C internal/testing/conformance $(RANDOM_SCRIPTS)
	$(GO) -C internal/testing/conformance $(RANDOM_SCRIPTS)
	cd internal/testing/conformance/priority && $(GO) test -count=1 -timeout 0 -v -run ControllerRuntime . -seed=$(SEED) -scripts=$(N)
conformance: RANDOM_SCRIPTS = test -timeout 0 -run 'ClientGo|Fold' -seed=$(SEED) -scripts=$(N)

versions: ## run the lessons on each supported client-go version; updates docs/versions.md
	$(GO) test -tags versions -count=1 -timeout 90m -v -run TableHolds ./scenarios/versions -versions all -scripts $(SCRIPTS) -versions.update

dropin: ## run the Go module in DIR on this core instead of client-go's informers and queues
	@$(GO) run ./tools/peers dropin "$(DIR)"

peers: ## run upstream test suites on client-go and on this core; updates docs/upstream-tests.md
	nice -n 10 $(GO) run ./tools/peers run -suites "$(PEERS)" -fault $(FAULT) -write docs/upstream-tests.md

peers-kcm: ## benchmark kube-controller-manager on client-go and on this core (half an hour)
	$(GO) run ./tools/peers lay kubernetes
	$(GO) run ./tools/peers/kcm

soak: wasm ## run the server with random faults and 50 clients for DURATION, then with 30 browser tabs, then Live for 20 minutes
	$(GO) test -tags soak -count=1 -v -timeout 0 -run TestSoak ./server/hub -soak $(DURATION) -soak.seed $(SEED)
	@tools/need chromium
	$(GO) test -tags 'browser soak' -count=1 -v -run ThirtyPages ./internal/testing/browser
	$(GO) test -tags 'browser bench' -count=1 -v -timeout 30m -run LiveMemoryIsFlat ./internal/testing/browser

cover: ## show the test coverage of core/; fails below 90%
	@tools/cover 90

site: wasm ## write the static site to SITE; set BASE to its public URL
	$(GO) run ./cmd/informerscope site -o $(SITE) --base "$(BASE)" $(SITE_FLAGS)

release: ## write archives, checksums, an SBOM and a krew manifest for VERSION to .bin/release
	@rm -rf .bin/release
	tools/release/run "$(VERSION)" .bin/release

release-tag: ## tag VERSION on a commit that adds the built web app, and merge it into main
	tools/release/tag "$(VERSION)"

release-check: ## test the output of make release: reproducibility, krew, container (installs buildah)
	@tools/need buildah
	@mkdir -p .bin
	$(GO) build -modfile=tools/pinned/release.mod -o .bin/ sigs.k8s.io/krew/cmd/krew sigs.k8s.io/krew/cmd/validate-krew-manifest
	VERSION="$(VERSION)" $(GO) test -tags release -count=1 -timeout 60m -v -run Release ./tools/release

install-check: wasm ## install HEAD from a clone, by commit, by tag and from an archive, and try each in Chromium
	@tools/need chromium
	$(GO) test -tags 'browser cluster install' -count=1 -v -timeout 60m -run TestInstall ./internal/testing/browser

cluster: ## run a local etcd and kube-apiserver until you press Ctrl-C
	$(GO) run ./cmd/informerscope testcluster

fmt:
	@out="$$(gofmt -l $$(git ls-files '*.go'))"; \
	if [ -n "$$out" ]; then echo "not formatted; run gofmt -w on:"; echo "$$out"; exit 1; fi
	$(GO) mod tidy -diff

vet:
	$(LESS_GC) $(GO) vet ./...

lint: $(STATICCHECK)
	$(LESS_GC) $(STATICCHECK) ./...

# Every build tag, the web app, the other modules and the workflows.
lint-all: $(STATICCHECK) $(ACTIONLINT)
	$(ACTIONLINT) .github/workflows/*.yml examples/blog/pages.yml
	$(GO) vet -tags '$(TAGS)' ./...
	$(STATICCHECK) -tags '$(TAGS)' ./...
	$(GO) vet -tags browser ./web ./internal/testing/browser
	$(GO) vet -tags trials ./internal/testing/trials ./tools/peers/kcm
	GOOS=js GOARCH=wasm $(GO) vet ./wasm/... ./internal/screen/live/feed
	GOOS=js GOARCH=wasm $(STATICCHECK) ./wasm/... ./internal/screen/live/feed
	GOOS=js GOARCH=wasm $(GO) vet -tags browser ./internal/ui/app
	GOOS=js GOARCH=wasm $(STATICCHECK) -tags browser ./internal/ui/app
	$(GO) vet -tags ondemand ./core ./internal/text/ondemand ./internal/figure/catalog ./internal/screen/course/builtincourse ./scenarios ./internal/text/locales
	$(STATICCHECK) -tags ondemand -tests=false -checks inherit,-U1000 ./core ./internal/text/ondemand ./internal/figure/catalog ./internal/screen/course/builtincourse ./scenarios ./internal/text/locales
	cd examples && $(GO) mod tidy -diff
	cd lab && $(GO) mod tidy -diff
	for module in $(MODULES); do \
		(cd $$module && $(GO) vet -tags '$(TAGS)' ./... && $(CURDIR)/$(STATICCHECK) -tags '$(TAGS)' ./...) || exit 1; \
	done

# The command is tested only on Linux, but it is released for these platforms too, and make test must compile on macOS.
vet-platforms: $(SOURCEVET)
	@GOOS=darwin GOARCH=arm64 GOFLAGS="$$GOFLAGS -tags=browser" $(SOURCEVET) ./cmd/informerscope ./build/webapp ./internal/testing/browser $(QUICK_PACKAGES)
	GOOS=windows GOARCH=amd64 $(SOURCEVET) ./cmd/informerscope

# Two go commands that need the same package at the same time both compile it. CI therefore compiles the
# third-party packages before it starts the stages that share them.
dependencies:
	@for module in . $(MODULES); do \
		(cd $$module && packages=$$($(GO) list -deps -test -tags '$(TAGS)' -f '$(THIRD_PARTY)' ./...) && $(GO) build $$packages) || exit 1; \
	done
dependencies: THIRD_PARTY = {{if and .Module (not .Module.Main) (not .Module.Replace) (not .ForTest)}}{{.ImportPath}}{{end}}

lint-js:
	@tools/need node lint package
	tools/lint-js

$(STATICCHECK): tools/pinned/go.mod
	$(LESS_GC) $(GO) build -modfile=$< -ldflags=-w -o $@ honnef.co/go/tools/cmd/staticcheck

$(ACTIONLINT): tools/pinned/go.mod
	$(GO) build -modfile=$< -o $@ github.com/rhysd/actionlint/cmd/actionlint

$(SOURCEVET): tools/pinned/go.mod tools/pinned/sourcevet/main.go
	cd tools/pinned && $(GO) build -ldflags=-w -o $(CURDIR)/$@ ./sourcevet

unit: PACKAGES = ./...
unit-quick: PACKAGES = $(QUICK_PACKAGES)
unit-rest: PACKAGES = $(REST_PACKAGES)
unit unit-rest: npm # some tests run scripts on Node
unit unit-quick unit-rest:
	@PROGRESS_SECONDS=60 tools/progress "Running the unit tests" $(LESS_GC) $(GO_TEST) -short $(call with-tests,$(PACKAGES))
with-tests = $(shell $(GO) list -e -f '{{if or .TestGoFiles .XTestGoFiles .Error}}{{.ImportPath}}{{end}}' $(1))

# The short tests of the other modules. The test in lab's root is meant to fail, the examples' tests need a
# cluster, and compat has its own stage.
unit-modules:
	for module in internal/testing/conformance/priority deploy internal/testing/clients; do \
		(cd $$module && $(GO_TEST) -short ./...) || exit 1; \
	done
	cd lab && $(GO_TEST) -short ./selftest ./internal/...

# The comparison with the newest client-go. make test has the one with the minimum that go.mod requires.
unit-newest:
	tools/with-newest $(GO_TEST) -short ./internal/testing/conformance

# The same at full length, and the library's own tests, which compile Kubernetes' typed clients again.
unit-newest-all:
	tools/with-newest $(GO_TEST) ./internal/testing/conformance $(NEWEST_PACKAGES)

# What make test shortens or leaves out, and the modules that hold only tests.
unit-slow: npm
	@$(GO_TEST) -tags slow $(SLOW_PACKAGES)
	cd internal/testing/conformance/priority && $(GO_TEST) ./...
	cd deploy && $(GO_TEST) ./...

# The lessons on the oldest and the newest supported client-go, and the listings' paths on the pinned libraries.
oracles:
	tools/test-tagged versions ./... -vet=off -timeout 30m
	cd internal/testing/conformance/priority && $(CURDIR)/tools/test-tagged versions ./... -vet=off -timeout 30m

race:
	@tools/need gcc
	$(RACE_TEST) -tags slow $(filter-out $(RACE_SHORT_PACKAGES) $(RACE_PARTIAL_PACKAGES),$(RACE_PACKAGES))
	$(RACE_TEST) -short -tags slow $(RACE_SHORT_PACKAGES)
	$(RACE_TEST) -run '$(RACE_PARTIAL_TESTS)' $(RACE_PARTIAL_PACKAGES)
race: RACE_PACKAGES = $(or $(shell tools/race-packages),$(error tools/race-packages failed))

race-core:
	@tools/need gcc
	$(RACE_TEST) -short $(RACE_CORE_PACKAGES)

# The sweeps that -short leaves out take ten times as long on Node. unit-slow runs them natively.
node:
	@tools/need node
	$(GO) build -ldflags='-s -w' -o $(BUILD_TOOL) ./build/webapp
	GOOS=js GOARCH=wasm $(GO_TEST) -short -exec="$(CURDIR)/tools/cache-test-pass $(RUNNER_VERSION) $(CURDIR)/tools/node-test" $(NODE_PACKAGES)
node: RUNNER_VERSION = $$(node --version)-$$(cat build/webapp/*.go | git hash-object --stdin)

npm:
	@tools/need node npm

# The size alarm, and what each program contains. Go's test cache does not see the build that one test runs.
weight: wasm
	@tools/test-tagged browser ./web -vet=off -count=1 -timeout 45m -v

# The copies of npm packages in web/.
vendored: npm
	$(GO_TEST) -tags browser -count=1 -run Vendored ./build/webapp

help-all: ## list the benchmarks, trials and release targets too
	@$(call list-targets,[a-z-]+)

clean:
	rm -rf .bin web/dist/stills
	find web/dist -type f ! -name .keep -delete

include $(wildcard build/make/*.mk)
