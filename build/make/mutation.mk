.PHONY: mutation
MUTATE ?= internal/analysis/rules internal/live/changes/detect internal/live/changes/link \
	$(wildcard internal/live/changes/history/value*.go) internal/live/changes/history/secret.go

mutation: ## disable each condition of the rules in turn, and list those that no test needs; MUTATE names directories or files
	$(GO) run ./tools/mutation -parent internal/live/changes $(MUTATE)
