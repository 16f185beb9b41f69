package blocking

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/kube/resourcename"
)

// Qualified returns the name that means only this object.
func Qualified(ref changes.Ref) string {
	return strings.TrimSuffix(strings.ToLower(ref.Kind)+"."+ref.Group, ".") + "/" + ref.Key()
}

// IsNamed reports whether [KIND/][NAMESPACE/]NAME can mean an object. As in kubectl, a namespace that is not ""
// excludes other namespaces, but not cluster-scoped objects.
func IsNamed(ref changes.Ref, name, namespace string) bool {
	if namespace != "" && ref.Namespace != "" && ref.Namespace != namespace {
		return false
	}
	if name == ref.Name || name == ref.Key() {
		return true
	}
	kind, rest, _ := strings.Cut(name, "/")
	_, group, _ := strings.Cut(strings.ToLower(kind), ".")
	if version, after, _ := strings.Cut(group, "."); resourcename.Version.MatchString(version) {
		group = after // deployments.v1.apps
	}
	inGroup := group == "" || strings.HasPrefix(ref.Group+".", group+".")
	hasName := rest == ref.Name || rest == ref.Key()
	return report.MeansKind(kind, ref.Kind, "") && inGroup && hasName
}

// Find returns the objects that a name can mean; see IsNamed. It also knows the short names of the
// CustomResourceDefinitions in the snapshot.
func (s *Snapshot) Find(name, namespace string) []changes.Ref {
	found := s.named(name, namespace)
	if i := slices.IndexFunc(found, func(ref changes.Ref) bool { return Qualified(ref) == name }); i >= 0 {
		return found[i : i+1]
	}
	if word, rest, hasKind := strings.Cut(name, "/"); hasKind && len(found) == 0 {
		s.List(Query{Group: "apiextensions.k8s.io", Kind: "CustomResourceDefinition"}, func(crd Object) {
			aliases := append(rawjson.Elements(crd.field("spec", "names", "shortNames")), crd.field("spec", "names", "plural"))
			if slices.ContainsFunc(aliases, func(alias []byte) bool { return rawjson.Text(alias) == word }) {
				found = append(found, s.named(crd.text("spec", "names", "kind")+"."+crd.text("spec", "group")+"/"+rest, namespace)...)
			}
		})
	}
	return found
}

func (s *Snapshot) named(name, namespace string) (found []changes.Ref) {
	matches := func(o Object) bool { return IsNamed(o.Ref, name, namespace) }
	s.search(key{"name", lastPart(name)}, matches, func(o Object) { found = append(found, o.Ref) })
	return found
}

func lastPart(name string) string { return name[strings.LastIndexByte(name, '/')+1:] }

// Similar returns at most n objects whose names contain the last part of a name, or else the first n objects.
func (s *Snapshot) Similar(name string, n int) (found []changes.Ref) {
	if exact := s.named(lastPart(name), ""); len(exact) > 0 {
		return exact[:min(n, len(exact))]
	}
	for o := range s.All() {
		if !o.isEvent() && strings.Contains(o.Ref.Name, lastPart(name)) {
			found = append(found, o.Ref)
		}
		if len(found) == n {
			break
		}
	}
	if len(found) == 0 && name != "" {
		return s.Similar("", n)
	}
	return found
}

// ContentsNamed returns the namespace whose overview answers a question about a name, such as ns/shop. It returns ""
// for other names, and for a Namespace that is being deleted or has no objects in the snapshot.
func (s *Snapshot) ContentsNamed(name string) string {
	ref := changes.Ref{Kind: "Namespace", Name: lastPart(name)}
	hasKind := name != ref.Name && IsNamed(ref, name, "")
	if !hasKind && !slices.Equal(s.Find(name, ""), []changes.Ref{ref}) {
		return ""
	}
	if o, _ := s.Object(ref); o.deleting() || len(s.entries(key{"namespace", ref.Name})) == 0 {
		return ""
	}
	return ref.Name
}
