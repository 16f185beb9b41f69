package main

import (
	"go/types"
	"maps"
	"slices"
	"strings"
)

// wholePackages are the packages whose whole API is kept.
var wholePackages = []string{
	"core/workqueue", "core/priorityqueue", "core/cache", "core/cache/gated", "core/informers", "core/clientgo", "core/trace",
}

const namesFile = "testdata/documented-names.txt"

// keptAPI has the kept names of each package that is kept in part, by import path. A name is NAME, TYPE.MEMBER or
// TYPE.*. Of any other package, every name counts.
type keptAPI map[string][]string

func readKeptAPI() (keptAPI, error) {
	text, err := readText(namesFile)
	kept := keptAPI{}
	for line := range strings.Lines(text) {
		line, _, _ = strings.Cut(line, "#")
		if words := strings.Fields(line); len(words) > 0 {
			path := modulePath + "/" + words[0]
			kept[path] = append(kept[path], words[1:]...)
		}
	}
	return kept, err
}

// packages returns the import paths of all packages that have kept names.
func (k keptAPI) packages() []string {
	paths := slices.Sorted(maps.Keys(k))
	for _, dir := range wholePackages {
		paths = append(paths, modulePath+"/"+dir)
	}
	return paths
}

// hasName reports whether a top-level name is kept, by itself or through a member.
func (k keptAPI) hasName(obj types.Object) bool {
	names, isPartial := k[obj.Pkg().Path()]
	return !isPartial || slices.ContainsFunc(names, func(name string) bool {
		owner, _, _ := strings.Cut(name, ".")
		return owner == obj.Name()
	})
}

// hasMember reports whether a field or method is kept. With the member "*", it reports whether all are.
func (k keptAPI) hasMember(owner types.Object, member string) bool {
	path := owner.Pkg().Path()
	if strings.HasPrefix(path, modulePath+"/internal/") {
		return false
	}
	names, isPartial := k[path]
	return !isPartial || slices.Contains(names, owner.Name()+".*") || slices.Contains(names, owner.Name()+"."+member)
}

// missingFrom returns the kept names that the packages do not declare.
func (k keptAPI) missingFrom(pkgs []*types.Package) (missing []string) {
	for _, pkg := range pkgs {
		for _, name := range k[pkg.Path()] {
			owner, member, isMember := strings.Cut(name, ".")
			obj := pkg.Scope().Lookup(owner)
			if obj != nil && isMember && member != "*" {
				obj, _, _ = types.LookupFieldOrMethod(obj.Type(), true, pkg, member)
			}
			if obj == nil {
				missing = append(missing, pkg.Name()+"."+name)
			}
		}
	}
	return missing
}
