package apiserver

import "strings"

// Kind describes how the server treats the objects of one kind.
type Kind struct {
	Name       string
	APIVersion string // empty for a custom resource
	Status     bool   // has a status subresource
	Generation bool   // maintains metadata.generation
}

// Builtin lists the built-in kinds, sorted by name. It is read-only.
var Builtin = [...]Kind{
	{Name: "ConfigMap", APIVersion: "v1"},
	{Name: "Deployment", APIVersion: "apps/v1", Status: true, Generation: true},
	{Name: "Pod", APIVersion: "v1", Status: true, Generation: true},
	{Name: "ReplicaSet", APIVersion: "apps/v1", Status: true, Generation: true},
	{Name: "Secret", APIVersion: "v1"},
	{Name: "Service", APIVersion: "v1", Status: true},
	{Name: "StatefulSet", APIVersion: "apps/v1", Status: true, Generation: true},
}

// KindOf returns the built-in kind with that name. Any other name is a custom resource with a
// status subresource, as Kubebuilder scaffolds it.
func KindOf(name string) Kind {
	for _, k := range Builtin {
		if k.Name == name {
			return k
		}
	}
	return Kind{Name: name, Status: true, Generation: true}
}

// Custom reports whether k is a custom resource.
func (k Kind) Custom() bool { return k.APIVersion == "" }

// Resource returns the lowercase plural, such as "deployments".
func (k Kind) Resource() string {
	s := strings.ToLower(k.Name)
	switch n := len(s); {
	case strings.HasSuffix(s, "s"), strings.HasSuffix(s, "x"), strings.HasSuffix(s, "ch"), strings.HasSuffix(s, "sh"):
		return s + "es"
	case n > 1 && s[n-1] == 'y' && !strings.Contains("aeiou", s[n-2:n-1]):
		return s[:n-1] + "ies"
	}
	return s + "s"
}

// changesGeneration reports whether a change at path increments metadata.generation.
func (k Kind) changesGeneration(path string) bool {
	if strings.HasPrefix(path, AnnotationPrefix) {
		// A Deployment's annotations are copied to its ReplicaSets, so they count as spec.
		return k.Name == "Deployment"
	}
	return k.Generation && !strings.HasPrefix(path, "metadata.") && !strings.HasPrefix(path, StatusPrefix)
}

// statusUpdate returns the result of sending an object to the status subresource. A custom resource
// ignores everything but the status. Built-in kinds ignore the spec and accept most metadata.
func (k Kind) statusUpdate(old, sent *Object) *Object {
	o := old.withSection(StatusPrefix, sent)
	if k.Custom() {
		return o
	}
	o = o.withSection(AnnotationPrefix, sent)
	o.Finalizers = sent.Finalizers
	if k.Name != "Deployment" {
		o = o.withSection(LabelPrefix, sent)
	}
	if k.Name != "Pod" {
		o.Owners = sent.Owners
	}
	return o
}
