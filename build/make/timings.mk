# Rows for make timings, as a pattern of go test for FEATURE/INTERFACE/SIZE, such as 'folder/npm' or '/editor'.
ROWS ?=

.PHONY: timings

# An earlier build brings its own command and package.
timings: wasm $(if $(INFORMERSCOPE_BASELINE),,npm-package) ## time each feature in each interface, or the ROWS; writes .bin/timings.md
	@tools/need chromium node npm package time
	@mkdir -p .bin
	$(GO_TEST) -tags 'browser bench' -count=1 -v -timeout 90m -run '^TestTimings$$/$(ROWS)' ./internal/testing/browser -timings "$(CURDIR)/.bin/timings.md"
