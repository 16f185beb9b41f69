package follow

import "strings"

// Text replaces a text of a simulated controller's trace. See trace.Recorder.Rewrite for the roles.
func (p *Pseudonyms) Text(role, text string) string {
	switch role {
	case "key":
		return p.key(text)
	case "status":
		return p.word(text)
	case "rv", "kind", "resource", "actor", "name", "state", "result", "why", "burst": // numbers, kinds and the simulator's own words
		return text
	case "body", "what":
		return ""
	case "posting":
		index, value, _ := strings.Cut(text, "=")
		return p.index(index) + "=" + p.value(index, value)
	case "indexer":
		index, _, _ := strings.Cut(text, "=")
		return p.index(index) + "="
	}
	return p.name(role, text)
}
