package evidence

import "strings"

// LogLine returns a line of text that a CI runner does not take for a command. GitHub's runner acts on "::" at
// the start of a line and on "##[" anywhere, and Azure's on "##vso[".
func LogLine(line string) string {
	line = strings.ReplaceAll(line, "##[", "## [")
	line = strings.ReplaceAll(line, "##vso[", "## vso[")
	if strings.HasPrefix(strings.TrimSpace(line), "::") {
		return strings.Replace(line, "::", ": :", 1)
	}
	return line
}
