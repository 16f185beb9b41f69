# The trials keep their recordings in .bin/_artifacts. See docs/development/testing.md.
TRIAL = mkdir -p .bin && $(GO) test -tags trials -count=1 -timeout 2h -v -artifacts -outputdir "$(CURDIR)/.bin"

.PHONY: trial-examples trial-sample trial-kuberay trial-kcm trial-load sample-recording

trial-examples: ## record the examples with each bug, and through go run, make run and envtest
	$(TRIAL) -run 'TestExamples|TestGuide' ./internal/testing/trials

trial-sample: ## record k8s.io/sample-controller
	$(TRIAL) -run TestSampleController ./internal/testing/trials

trial-kuberay: ## record KubeRay before and after its fix for surplus Pods
	$(TRIAL) -run TestKubeRay ./internal/testing/trials

trial-kcm: ## record kube-controller-manager: accuracy, CPU and memory (half an hour)
	$(TRIAL) -run TestRecorder ./tools/peers/kcm

trial-load: ## compare a load's prediction and its fix with a real manager and kube-apiserver (two minutes)
	cd internal/testing/conformance/priority && $(GO) test -tags trials -count=1 -v -run TestLoadOnCluster ./loop

sample-recording: ## record the examples as the web app's sample and cases
	$(TRIAL) -run TestWriteSample ./internal/testing/trials -samples "$(CURDIR)/web/samples"
