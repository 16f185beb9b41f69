.PHONY: recorder recorder-versions bench-hooks

TAGS += recorder trials

test-slow: recorder

recorder: ## test run and build with the pinned client-go in every build mode
	$(GO) test -count=1 -tags recorder ./internal/cli/runcmd

recorder-versions: ## test the hooks on every supported version, with -race and on a real API server
	$(GO) test -count=1 -timeout 60m -tags trials ./internal/cli/runcmd

bench-hooks: ## measure the cost of recording a reconcile and an update
	$(GO) test -run '^$$' -bench . -benchmem ./internal/recorder/instrument/hookruntime
