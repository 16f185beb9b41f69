package history

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

const (
	// MaxSkew is how long an effect can arrive before its cause, because each resource has its own watch.
	MaxSkew = 500 * time.Millisecond

	maxReferences = 32 // of each sort, in one object
)

// Reference is a field that names another object.
type Reference struct {
	// Target has no Kind if the field does not say. Its namespace is that of the referring object, unless the
	// field gives another.
	Target   Ref
	AnyGroup bool // the field does not say to which API group the kind belongs
	Path     string
}

// Names reports whether the reference can mean an object. Only a reference with a kind leaves its namespace for
// a cluster-scoped object.
func (r Reference) Names(object Ref) bool {
	if r.Target.Kind == "" {
		return r.Target.Key() == object.Key()
	}
	target := r.Target
	if r.AnyGroup {
		target.Group = object.Group
	}
	if object.Namespace == "" {
		target.Namespace = ""
	}
	return target == object
}

// InTemplate reports whether the field is in a Pod template.
func (r Reference) InTemplate() bool { return strings.Contains(r.Path, ".template.") }

// References returns the objects that the record's object names, or has recently listed. The record can be nil.
func (o *Record) References() []Reference {
	if o == nil {
		return nil
	}
	if o.references != nil {
		return o.references
	}
	all := referencesOf(o.State)
	if conventions.IsCustom(o.Ref.Group) {
		all = o.appendNames(all, o.Spec(), "spec", 0)
	}
	// The annotation that names the ServiceAccount of a token is never read, but Kubernetes also puts it in the name.
	if account, isToken := strings.CutSuffix(o.Life.Prefix, "-token-"); isToken && o.Ref.IsSecret() {
		all = append(all, Reference{Target: Ref{Kind: "ServiceAccount", Namespace: o.Ref.Namespace, Name: account}, Path: "metadata.name"})
	}
	o.references = append([]Reference{}, slices.Concat(o.Uses, all[:min(len(all), maxReferences)], o.listed)...)
	return o.references
}

// FieldNaming returns the path of the first of some references that gives an object's kind and name, or "".
func (o *Record) FieldNaming(object Ref, references func([]byte) []conventions.Reference) string {
	has := func(value string) bool { return bytes.Contains(o.State.json, []byte(`"`+value+`"`)) }
	if !has(object.Kind) || !has(object.Name) {
		return ""
	}
	for _, r := range references(o.State.json) {
		if (Reference{Target: refOf(r.Ref), AnyGroup: r.AnyGroup}).Names(object) {
			return Clip(r.Path, maxPath)
		}
	}
	return ""
}

func referencesOf(state Object) (all []Reference) {
	for _, r := range conventions.References(state.json) {
		if r.Guessed {
			r.Kind = ""
		}
		all = append(all, Reference{refOf(r.Ref), r.AnyGroup, Clip(r.Path, maxPath)})
	}
	return all
}

// usesOf returns the ConfigMaps and Secrets that the containers of a workload's Pod template read.
func usesOf(workload Object) (all []Reference) {
	for _, r := range referencesOf(workload) {
		isContent := r.Target.IsSecret() || r.Target.Is("", "ConfigMap")
		isRead := r.InTemplate() && !strings.HasSuffix(r.Path, ".imagePullSecrets")
		if isContent && isRead && len(all) < maxReferences {
			all = append(all, r)
		}
	}
	return all
}

// appendNames adds the strings near the top of a custom spec that can name an object of any kind, such as
// spec.target.name.
func (o *Record) appendNames(all []Reference, value []byte, path string, depth int) []Reference {
	const maxNameDepth = 2
	for m := range rawjson.Members(value) {
		key := Clip(string(m.Name()), maxName)
		isName := key == "name" || strings.HasSuffix(key, "Name") || strings.HasSuffix(key, "Ref")
		switch {
		case len(all) >= maxReferences, containsAny(strings.ToLower(key), "labels", "selector", "template"):
		case isName && rawjson.StartsWith(m.Value, '"'):
			target := Ref{Namespace: cmp.Or(name(value, "namespace"), o.Ref.Namespace), Name: name(m.Value)}
			known := slices.ContainsFunc(all, func(r Reference) bool { return r.Target.Name == target.Name })
			if !known {
				all = append(all, Reference{Target: target, Path: path + "." + key})
			}
		case depth < maxNameDepth:
			all = o.appendNames(all, m.Value, path+"."+key, depth+1)
		}
	}
	return all
}

// noteElement remembers the Secrets that a ServiceAccount has listed. In a fight over the list, its latest
// state can be empty.
func (o *Record) noteElement(e edit) {
	secret, named := strings.CutPrefix(e.leaf(), "name=")
	if !named || !o.Ref.Is("", "ServiceAccount") {
		return
	}
	r := Reference{Target: Ref{Kind: "Secret", Namespace: o.Ref.Namespace, Name: Clip(secret, maxName)}, Path: Clip(e.path[0].name, maxName)}
	o.listed = appendLatest(o.listed, r, MinRounds)
}

// servedPod returns the name of a Pod that Endpoints or an EndpointSlice list, or "". That shows what their
// Service selects, even if the Service never changes.
func servedPod(state Object) string {
	if !state.Ref.IsEndpoints() {
		return ""
	}
	_, target, _ := bytes.Cut(state.json, []byte(`"targetRef":{`))
	_, target, _ = bytes.Cut(target, []byte(`"name":"`))
	target, _, _ = bytes.Cut(target, []byte(`"`))
	return Clip(string(target), maxName)
}
