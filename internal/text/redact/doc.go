// Package redact hides credentials in messages and field values. It is best effort: it recognizes a credential
// by the name in front of it or by its format. docs/reference/security.md lists the rules and their limits.
//
// The recorder compiles this package's files into its runtime, inside client-go. They therefore use only the
// language and the standard library of Go 1.20, and no name that hookruntime or workqueue declares.
package redact

import "embed"

// Source holds the files that the recorder needs.
//
//go:embed assignments.go commands.go formats.go names.go redact.go syntax.go values.go xml.go
var Source embed.FS
