package gocode

import (
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/script"
)

// apply prints a server-side apply of a ConfigMap.
func (g *generator) apply(s *script.Stmt, declares bool) {
	g.print("appliedConfigMap %s corev1ac.ConfigMap(%s, req.Namespace).WithData(map[string]string{", assign(declares), expr(s.X))
	for _, f := range s.Fields {
		g.print("%q: %s,", strings.TrimPrefix(f.Path, "data."), expr(f.X))
	}
	g.print("})")
	options := `client.FieldOwner("` + g.c.Name + `")`
	if s.Force {
		options += ", client.ForceOwnership"
	}
	g.call(s, "r.Apply(ctx, appliedConfigMap, "+options+")", "", "")
}
