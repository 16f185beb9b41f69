.PHONY: mutation
MUTATE ?= internal/diagnosis/analysis/rules internal/diagnosis/watches/changes/detect internal/diagnosis/watches/changes/link \
	$(wildcard internal/diagnosis/watches/changes/history/value*.go) internal/diagnosis/watches/changes/history/secret.go

mutation: ## disable each condition of the rules in turn, and list those that no test needs; MUTATE names directories or files
	$(GO) run ./tools/mutation -parent internal/diagnosis/watches/changes $(MUTATE)
