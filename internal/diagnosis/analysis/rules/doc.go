// Package rules finds problems in an analysis. Each kind of finding is a Rule in its own file.
//
// The rules share six ideas:
//
//   - A finding lasts for some time and reaches some keys. That alone decides what explains what; see symptoms.go.
//   - An idle key will not finish what it has left undone; see Analysis.IdleSince.
//   - The analysis classifies shutdowns, test code, transient errors and Events; see its classify.go.
//   - A loop is a chain of reconciles without progress; see progress.go.
//   - A key's delay is divided among the queue, the client's rate limiter and work; see Analysis.Delays.
//   - What only an injected fault did is not the controller's doing; see Analysis.IsExtra, FailedBy and HeldTime.
//
// Each exemption is a named condition with a reason. "make mutation" checks that a test fails without it.
//
// To add a kind, write the file, add its rule to All, add its messages to internal/text/locales, describe it in
// docs/reference/findings.md and write its test. docs/development/extending.md has an example.
package rules
