package script

import "strings"

// Variant returns the variant with that name, or nil. The empty name means Original.
func (p *Program) Variant(name string) *Variant {
	for _, v := range p.Variants {
		if v.Name == name || name == "" {
			return v
		}
	}
	return nil
}

// Cache returns the cache options for a kind.
func (v *Variant) Cache(kind string) Cache {
	for _, c := range v.Caches {
		if c.Kind == kind {
			return c
		}
	}
	return Cache{Kind: kind}
}

// For returns the kind that the controller reconciles.
func (c *Controller) For() string { return c.Watches[0].Kind }

// Observes reports whether the creates and deletes that w sees lower the controller's expectations.
func (c *Controller) Observes(w Watch) (observes bool) {
	Walk(c.Body, func(s *Stmt) { observes = observes || s.Expect && s.Kind == w.Kind })
	return observes && w.Builder == "Owns"
}

// Walk calls f for each statement in source order, including nested statements.
func Walk(body []*Stmt, f func(*Stmt)) {
	for _, s := range body {
		f(s)
		Walk(s.Body, f)
		Walk(s.Else, f)
	}
}

// Uses reports whether an expression in body has one of the ops.
func Uses(body []*Stmt, ops ...string) (uses bool) {
	Walk(body, func(s *Stmt) {
		for _, op := range ops {
			uses = uses || s.Contains(func(x *Expr) bool { return x.Op == op })
		}
	})
	return uses
}

// Builds reports whether the statement writes an object that it builds, and not a variable.
func (s *Stmt) Builds() bool { return s.Op == Create || s.Op == Apply }

// Contains reports whether any part of the statement's own expressions matches.
func (s *Stmt) Contains(match func(*Expr) bool) bool {
	for _, f := range s.Fields {
		if f.X.contains(match) {
			return true
		}
	}
	return s.X.contains(match)
}

func (x *Expr) contains(match func(*Expr) bool) bool {
	return x != nil && (match(x) || x.X.contains(match) || x.Y.contains(match))
}

// String returns the predicate as a scenario writes it.
func (p Predicate) String() string {
	return strings.TrimRight(p.Name+" "+p.Key+"="+p.Value, " =")
}

// Groups returns each group of the filter as a scenario writes it.
func (f Filter) Groups() (groups []string) {
	for _, group := range f {
		var names []string
		for _, p := range group {
			names = append(names, p.String())
		}
		groups = append(groups, strings.Join(names, " or "))
	}
	return groups
}

// Text returns the variant as top-level declarations, including everything that it inherits.
func (v *Variant) Text() string {
	var lines []string
	if v.Client.text != "" {
		lines = append(lines, v.Client.text, "")
	}
	for _, c := range v.Caches {
		lines = append(lines, c.text, "")
	}
	for _, c := range v.Controllers {
		lines = append(append(lines, "controller "+c.Name+" {"), c.watchText...)
		if c.Filter != nil {
			lines = append(lines, "WithEventFilter "+strings.Join(c.Filter.Groups(), ", "))
		}
		lines = append(append(append(lines, c.optionText...), c.bodyText...), "}", "")
	}
	depth := 0
	for i, line := range lines {
		indent := depth
		if line = strings.TrimSpace(line); strings.HasPrefix(line, "}") {
			indent--
		}
		lines[i] = strings.TrimRight(strings.Repeat("  ", indent)+line, " ")
		depth += Nesting(line)
	}
	return strings.Join(lines, "\n")
}
