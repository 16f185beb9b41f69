.PHONY: npm-package test-npm bench-npm

TAGS += npm

npm-package: wasm ## write the npm package to .bin/informerscope.tgz
	@$(LESS_GC) $(BUILD_TOOL) -npm
	@$(GO) run ./tools/release -npm -o .bin -version "$(VERSION)" -commit "$(COMMIT)" -time "$$(git show -s --format=%ct HEAD 2>/dev/null || echo 0)"

test-npm: npm-package ## install the npm package, and compare it with the command
	@tools/need node npm lint package
	$(GO_TEST) -tags npm -count=1 ./internal/cli/npmpackage

bench-npm: npm-package ## compare the npm package's size and CPU time with D2's
	@tools/need node npm package d2
	$(GO) test -tags npm -run '^$$' -bench . -benchtime 3x ./internal/cli/npmpackage
