.PHONY: bench-viewer
bench-viewer: wasm ## measure opening, seeking and memory of the recording viewer with a million events
	@tools/need chromium
	$(GO) test -tags 'browser bench' -count=1 -v -run BenchViewer ./internal/testing/browser
	$(GO) test -tags 'browser bench' -count=1 -v -run BenchViewer ./internal/testing/browser -software-compositing
