.PHONY: lessons proofs

# The tests whose golden files cover every lesson.
LESSON_GOLDEN_PACKAGES = ./scenarios ./internal/diagnosis/analysis/rules ./internal/diagram/loop ./internal/figure/film ./internal/story/timeline ./wasm/page ./internal/story/tell
LESSON_GOLDEN_TESTS    = TracesAreTheSame|^TestLessons|CaptionsAndTables|EveryStepIsSeen|BesideALesson|StandsAsWritten|EveryControlSays

# Each command compiles in what the previous ones wrote.
lessons: versions ## verify the lessons, and update the lists, golden files and docs that depend on them
	@$(MAKE) proofs
	@$(MAKE) docs
	$(GO_TEST) $(LESSON_GOLDEN_PACKAGES) -run '$(LESSON_GOLDEN_TESTS)' -update

proofs: ## run the lessons on client-go and controller-runtime; updates scenarios/verified*.txt
	$(GO_TEST) ./internal/testing/conformance -run TestEveryLessonHoldsOnClientGo -lessons.update
	tools/with-newest $(GO_TEST) ./internal/testing/conformance -run TestEveryLessonHoldsOnClientGo -lessons.update
	cd internal/testing/conformance/priority && $(GO_TEST) . ./loop -run 'TestEveryLessonHoldsOnControllerRuntime|TestScenarioFiles' -lessons.update
