# See docs/guides/find-what-keeps-changing.md.
.PHONY: bench-watch trial-watch

bench-watch: ## measure the requests, memory and CPU of watch, and compare with the kubectl on PATH
	$(GO) build -o .bin/informerscope-bench ./cmd/informerscope
	$(GO) test -tags bench -count=1 -v -run BenchWatch ./internal/cli/watch -informerscope "$(CURDIR)/.bin/informerscope-bench"

trial-watch: ## watch the example operator, a shell loop, API server faults and kube-controller-manager
	$(TRIAL) -run 'TestWatch|TestServeDiagnoses' ./internal/testing/trials

.PHONY: bench-masking
bench-masking: command ## compare the CPU time and memory of watch -o, record and serve --public with the binary INFORMERSCOPE_BASELINE
	@test -x "$(INFORMERSCOPE_BASELINE)" || { echo "Set INFORMERSCOPE_BASELINE to the absolute path of an earlier informerscope."; exit 2; }
	$(GO) test -tags bench -count=1 -v -timeout 30m -run BenchMasking ./internal/cli/command -informerscope "$(CURDIR)/$(COMMAND)"
