.PHONY: lab lab-zip bench-lab

# The test in lab's root grades the learner's empty controller, so it is meant to fail.
lab: ## test the lab's trials with correct and wrong controllers
	cd lab && $(GO_TEST) -count=1 ./selftest ./internal/...

lab-zip: ## update web/lab.zip, the lab's download
	$(GO) run ./tools/labzip

bench-lab: ## measure the CPU time of the lab's trials, and from an edit to the result
	cd lab && $(GO) test -run '^$$' -bench . -benchtime 5x ./selftest
