# Number of random scenarios for make conformance-loop, and of write sequences for make conformance-writes.
SCENARIOS ?= 10000
SEQUENCES ?= 24

LOOP_TEST = cd internal/testing/conformance/priority/loop && $(GO) test -vet=off -count=1 -timeout 60m

.PHONY: conformance-loop conformance-writes

conformance-loop: ## compare the control loop with controller-runtime on SCENARIOS random scenarios
	$(LOOP_TEST) -seed=$(SEED) -scenarios=$(SCENARIOS) -bugs

conformance-writes: ## compare the simulated API server with kube-apiserver on SEQUENCES write sequences
	$(LOOP_TEST) -tags cluster -run TestWrites -seed=$(SEED) -sequences=$(SEQUENCES)

test-pinned-cluster: conformance-writes
