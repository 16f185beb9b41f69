.PHONY: recorder recorder-versions bench-hooks bench-hot-loop bench-release bench-fakes bench-provoke newest

TAGS += recorder trials

# The test binary stands in for the command and embeds the hooks, so Go's test cache notices every change.
recorder: ## test run and build in every build mode, and type-check the hooks for every version
	$(GO) test -vet=off -timeout 60m -tags recorder ./internal/cli/runcmd

recorder-versions: ## test the hooks on every supported version, with -race and on a real API server
	$(GO) test -count=1 -timeout 60m -tags trials ./internal/cli/runcmd

bench-hooks: ## measure the cost of recording a reconcile and an update
	$(GO) test -run '^$$' -bench . -benchmem ./internal/recorder/instrument/hookruntime

bench-hot-loop: ## measure the CPU time, file size and build time of recording a small operator on a real API server
	$(GO) test -tags trials -run '^$$' -bench 'HotLoop|Rebuild' -benchtime 5x ./internal/cli/runcmd

bench-release: ## compare the CPU time of recording a manager, and of analyze, with the binary INFORMERSCOPE_BASELINE
	@test -x "$(INFORMERSCOPE_BASELINE)" || { echo "Set INFORMERSCOPE_BASELINE to the absolute path of an earlier informerscope."; exit 2; }
	$(GO) test -tags trials -run '^$$' -bench RecordingBesideARelease -benchtime 15x -timeout 30m ./internal/cli/runcmd
	$(GO) test -tags bench -run '^$$' -bench AnalyzeBesideARelease -benchtime 5x ./internal/cli/analyze

bench-fakes: ## compare the CPU time of the fake-client tests in the directory SUITE, recorded and plain
	@test -d "$(SUITE)" || { echo "Set SUITE to the directory of a package with fake-client tests."; exit 2; }
	$(GO) test -tags trials -run '^$$' -bench FakeClientTests -benchtime 7x -timeout 30m ./internal/cli/runcmd -suite "$(abspath $(SUITE))"

bench-provoke: ## compare the time of the example's tests with and without --provoke
	$(GO) test -tags trials -run '^$$' -bench ProvokedSuite -benchtime 3x -timeout 30m ./internal/cli/runcmd

newest: ## test the hooks on the newest published client-go and controller-runtime, including prereleases
	$(GO) test -count=1 -v -timeout 30m -tags recorder -run NewestPublished ./internal/cli/runcmd -prereleases
