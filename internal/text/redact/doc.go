// Package redact hides credentials in messages and field values. It is best effort: it recognizes a credential
// by the name in front of it or by its format. docs/reference/security.md lists the rules and their limits.
//
// A screen shows a credential as ***. A file gets a numbered mark from a Masker, so that its values can be compared.
//
// The recorder compiles the files of Source into its runtime, inside client-go. They therefore use only the
// language and the standard library of Go 1.20, and no name that hookruntime or workqueue declares.
package redact

import "embed"

// Source holds the files that the recorder needs.
//
//go:embed assignments.go commands.go formats.go names.go redact.go syntax.go values.go xml.go
var Source embed.FS
