package informerscope

import "embed"

// Docs holds the manual as Markdown under docs/, and its Go examples in web/docs/developers_test.go.
// The other paths are where earlier versions kept the manual; each links to the current page.
//
//go:embed docs web/docs/developers_test.go
//go:embed web/docs/*.md core/BENCHMARKS.md core/VERSIONS.md web/BENCHMARKS.md core/conformance/deviations.md
var Docs embed.FS
