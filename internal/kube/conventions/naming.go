package conventions

import (
	"iter"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// NameField is a field of a spec whose value can be the name of an object. Unlike a Reference, it is only evidence
// if an object of a fitting kind has that name.
type NameField struct {
	Path      string // without list indexes
	Stem      string // what the key says of the kind: "pool" for poolName, and for pool.name
	Name      string
	Namespace string // the one next to the name, or else the object's own
}

// NameFields yields the fields of an object's spec that can hold a name, outside its templates.
func NameFields(raw []byte) iter.Seq[NameField] {
	return func(yield func(NameField) bool) {
		o := split(raw)
		walkNames(o.spec, NameField{Path: "spec", Namespace: stringAt(o.meta, "namespace")}, 0, yield)
	}
}

func walkNames(value []byte, at NameField, depth int, yield func(NameField) bool) bool {
	const deepest, longestName = 5, 253
	if depth > deepest {
		return true
	}
	if rawjson.StartsWith(value, '"') {
		at.Name = rawjson.Text(value)
		isName := at.Stem != "" && len(at.Name) <= longestName && objectKey.MatchString(at.Name)
		return !isName || yield(at)
	}
	for _, element := range rawjson.Elements(value) {
		if !walkNames(element, at, depth+1, yield) {
			return false
		}
	}
	if namespace := stringAt(value, "namespace"); namespace != "" {
		at.Namespace = namespace
	}
	for m := range rawjson.Members(value) {
		key, inside := string(m.Name()), at
		if unreferring.has(key) || key == "template" {
			continue
		}
		inside.Path += "." + clip(key)
		if key != "name" {
			inside.Stem = strings.TrimSuffix(strings.TrimSuffix(key, "Name"), "Ref")
		}
		if !walkNames(m.Value, inside, depth+1, yield) {
			return false
		}
	}
	return true
}

// fits reports whether the key ends in the same word as a kind, as poolName does for BlockPool.
func (f NameField) fits(kind string) bool {
	stem, name := words(f.Stem), words(kind)
	if len(stem) == 0 || len(name) == 0 {
		return false
	}
	last := name[len(name)-1]
	return vocabulary{last, last + "s"}.hasLast(stem)
}

// FieldNaming returns the field in which an object refers to a target, or the zero Reference.
func FieldNaming(raw []byte, target Ref) Reference {
	isTarget := func(namespace, name string) bool {
		return name == target.Name && (target.Namespace == "" || namespace == target.Namespace)
	}
	var ofOtherKinds []string
	for _, r := range References(raw) {
		hasKind := r.Kind == target.Kind && (r.AnyGroup || r.Group == target.Group)
		if hasKind && isTarget(r.Namespace, r.Name) {
			return r
		}
		if !r.Guessed {
			ofOtherKinds = append(ofOtherKinds, r.Path, r.Path+".name")
		}
	}
	if !SameVendor(split(raw).group, target.Group) {
		return Reference{}
	}
	for f := range NameFields(raw) {
		if isTarget(f.Namespace, f.Name) && f.fits(target.Kind) && !slices.Contains(ofOtherKinds, f.Path) {
			return Reference{Ref: target, Path: f.Path, Guessed: true}
		}
	}
	return Reference{}
}

// SameVendor reports whether two API groups are in one domain, as a.example.com and b.example.com are.
func SameVendor(a, b string) bool {
	domain := func(group string) string {
		labels := strings.Split(group, ".")
		return strings.Join(labels[max(0, len(labels)-2):], ".")
	}
	sharesDomain := IsCustom(a) && domain(a) == domain(b)
	return strings.Contains(a, ".") && (a == b || sharesDomain)
}

var outputWords = wordsOf("target destination output write publish generated managed")

// IsOutput reports whether a custom resource's field is likely to name an object of a kind that the resource
// creates, as spec.target.name and spec.secretName do.
func IsOutput(path, kind string) bool {
	return strings.EqualFold(path, "spec."+kind+"Name") || outputWords.hasAny(words(path))
}

// FieldCreating returns the field that suggests that a custom resource creates a target, or "".
func FieldCreating(raw []byte, target Ref) string {
	kind := stringAt(raw, "kind")
	makesOthers := false
	for f := range NameFields(raw) {
		isForKind := strings.Contains(kind, target.Kind) || strings.Contains(strings.ToLower(f.Path), strings.ToLower(target.Kind))
		if !isForKind || !IsOutput(f.Path, target.Kind) {
			continue
		}
		if f.Name == target.Name && f.Namespace == target.Namespace {
			return f.Path
		}
		makesOthers = makesOthers || strings.HasSuffix(strings.ToLower(f.Path), "name")
	}
	isNamesake := stringAt(raw, "metadata", "name") == target.Name && stringAt(raw, "metadata", "namespace") == target.Namespace
	if isNamesake && strings.HasSuffix(kind, target.Kind) && !makesOthers {
		return "metadata.name"
	}
	return ""
}

var credentialWords = wordsOf("certificate credential credentials password token key user")

// Affinity is higher the more likely it is that objects of a kind name or create a target. It orders a search
// that cannot read every kind.
func Affinity(kind, target Ref) (score int) {
	name, wanted := words(kind.Kind), vocabulary(words(target.Kind))
	if SameVendor(kind.Group, target.Group) {
		score += 4
	}
	switch {
	case wanted.hasLast(name), target.Kind == "Secret" && len(name) == 1 && credentialWords.hasLast(name):
		score += 3
	case target.Kind == "Secret" && credentialWords.hasLast(name):
		score += 2
	case wanted.hasAny(name):
		score++
	}
	return score
}
