# Flags for the operator, for example: make run ARGS="-bug hot-loop"
ARGS ?=

.PHONY: run test

run:
	go run ./operator $(ARGS)

test:
	go test ./...
