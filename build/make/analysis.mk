.PHONY: bench-analyze bench-kubectl
bench-analyze: ## time analyze on 1 and 10 million events (needs 3 GB of memory), and measure its memory on a watch
	$(GO) test -tags bench -run '^$$' -bench AnalyzeScaling -benchtime 3x ./internal/cli/analyze
	$(GO) test -tags bench -run '^$$' -bench WatchMemory -benchtime 1x ./internal/cli/analyze

bench-kubectl: ## time play, analyze and why on kubectl's watches of 5,000 and 50,000 objects
	@# Each command gets its own process, because one command's heap changes the cost of the next.
	for command in play analyze why; do \
	  $(GO) test -tags bench -run '^$$' -bench PagedWatchScaling/$$command -benchtime 3x ./internal/cli/analyze || exit; \
	done
