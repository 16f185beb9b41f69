package script

import (
	"slices"
	"strings"
)

// setup reads the Get that a controller makes before the manager starts.
func (p *parser) setup() *Stmt {
	s := &Stmt{Line: p.line, Op: Get}
	s.Live = strings.HasPrefix(p.oneOf("read", "Get", "APIReader.Get"), "APIReader.")
	s.Kind = p.kind().Name
	if s.Text = p.word("a name, as in Setup Get ConfigMap settings"); !ValidName(s.Text) {
		p.fail("invalid name %q: use a-z, 0-9, - and ., without a namespace", s.Text)
	}
	return s
}

func (p *parser) indexedField(k *Kind) string {
	f := p.field(k)
	if f.Type != String {
		p.fail("%s cannot be indexed: use a string field", f.Path)
	}
	return f.Path
}

// IndexValues returns the values under which the field index has an object, given the field's value.
func (c Cache) IndexValues(field string) []string {
	if c.Splits {
		return strings.Split(field, ",")
	}
	return []string{field}
}

// Watcher returns the first controller that watches a kind, or nil. It registers the kind's index.
func (v *Variant) Watcher(kind string) *Controller {
	for _, c := range v.Controllers {
		if slices.ContainsFunc(c.Watches, func(w Watch) bool { return w.Kind == kind }) {
			return c
		}
	}
	return nil
}

// checkIndexes rejects what is not simulated: an index that starts its own informer, and a field
// selector that goes to the API server.
func (p *parser) checkIndexes(v *Variant) {
	for _, c := range v.Caches {
		if p.line = c.Line; c.Index != "" && v.Watcher(c.Kind) == nil {
			p.fail("an index is simulated only for a watched kind: add Owns %s or Watches %s", c.Kind, c.Kind)
		}
	}
	for _, c := range v.Controllers {
		Walk(c.Body, func(s *Stmt) {
			if p.line = s.Line; s.Indexed && (s.Live || v.Cache(s.Kind).Disabled) {
				p.fail("matching is simulated only for a cached List: use where")
			}
		})
	}
}
