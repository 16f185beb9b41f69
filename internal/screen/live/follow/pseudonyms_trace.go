package follow

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// Trace returns a copy of a simulated controller's trace with pseudonyms, and the owners of the copy's keys.
func (p *Pseudonyms) Trace(rec *trace.Recorder, owner func(key string) string) (*trace.Recorder, func(key string) string) {
	owners := map[string]string{}
	masked := rec.Rewrite(func(role, text string) string {
		if role != "key" {
			return p.traced(role, text)
		}
		key := p.key(text)
		owners[key] = p.name(ownerRole, owner(text))
		return key
	})
	return masked, func(key string) string { return owners[key] }
}

// traced replaces a text of a trace. See trace.Recorder.Rewrite for the roles.
func (p *Pseudonyms) traced(role, text string) string {
	switch role {
	case "rv", "kind", "actor", "name", "state", "result", "why", "burst": // numbers, kinds and the simulator's own words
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
