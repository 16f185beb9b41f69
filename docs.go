package informerscope

import "embed"

// Docs holds the manual as Markdown under docs/, and its Go examples in web/docs/developers_test.go.
//
//go:embed docs web/docs/developers_test.go
var Docs embed.FS
