package follow

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// Trace returns a copy of a simulated controller's trace with pseudonyms, and the owners of the copy's keys.
func (p *Pseudonyms) Trace(rec *trace.Recorder, owner func(key string) string) (*trace.Recorder, func(key string) string) {
	owners := map[string]string{}
	masked := rec.Rewrite(func(role, text string) string {
		if role != "key" {
			return p.traced(role, text)
		}
		key := p.key(text)
		if owner != nil {
			owners[key] = p.name(ownerRole, owner(text))
		}
		return key
	})
	return masked, func(key string) string { return owners[key] }
}

// Facts returns the facts of an object with pseudonyms.
func (p *Pseudonyms) Facts(f *running.Facts) *running.Facts {
	if f == nil {
		return nil
	}
	masked := *f
	masked.Group, masked.Node = p.name(ownerRole, f.Group), p.name(nodeRole, f.Node)
	if !slices.Contains(commonWords, f.Reason) {
		masked.Reason = ""
	}
	if resource, key, _ := strings.Cut(f.Parent, "/"); f.IsParentKey {
		masked.Parent = p.key(f.Parent)
	} else if key != "" {
		masked.Parent = resource + "/" + p.key(key)
	}
	return &masked
}

// traced replaces a text of a trace. See trace.Recorder.Rewrite for the roles.
func (p *Pseudonyms) traced(role, text string) string {
	switch role {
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
