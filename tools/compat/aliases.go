package main

import (
	"go/types"
	"iter"
	"slices"
	"strings"
)

// apidiff compares the fields and methods of a type only in the package that declares it, and compares
// other types by their qualified names. So it rejects a type that moves behind an alias, and it never looks
// behind an alias. This file gives each such type the name that callers use, in both APIs.

// typePair is a released type under the name that callers use, and what that name means now.
type typePair struct {
	name, successor   *types.TypeName
	released, current *types.Named // current is nil if the name no longer stands for a defined type
}

func (p typePair) hasAlias() bool {
	return p.name.IsAlias() || p.successor != nil && p.successor.IsAlias()
}

// isMoved reports whether the name was added by followMoves. Callers cannot write it.
func (p typePair) isMoved() bool { return isInternal(p.name.Pkg().Path()) }

func pairTypes(released, current []*types.Package) []typePair {
	byPath := map[string]*types.Package{}
	for _, pkg := range current {
		byPath[pkg.Path()] = pkg
	}
	var pairs []typePair
	for _, name := range typeNames(released) {
		pkg := byPath[name.Pkg().Path()]
		if pkg == nil {
			continue
		}
		// An unexported name is free to disappear.
		successor, _ := pkg.Scope().Lookup(name.Name()).(*types.TypeName)
		if successor != nil || name.Exported() {
			pairs = append(pairs, typePair{name, successor, definition(name), definition(successor)})
		}
	}
	return pairs
}

// aliasRenames returns the renames that turn the aliases of both APIs into declarations. If a public type and
// a moved type have become one, both take the name of the earlier pair.
func aliasRenames(released []*types.Package, pairs []typePair) renames {
	unnamed := internalTypes(released)
	for _, p := range pairs {
		delete(unnamed, qualifiedName(p.released.Obj()))
	}
	edits, claimed := renames{}, map[*types.Named]typePair{}
	for _, p := range pairs {
		owner, isClaimed := claimed[p.current]
		if isClaimed && owner.isMoved() != p.isMoved() {
			edits.add(p.released.Obj(), owner.name, p.released)
			continue
		}
		edits.adopt(p.name, p.released)
		if p.current == nil || isClaimed {
			continue
		}
		claimed[p.current] = p
		edits.adopt(p.successor, p.current)
		// The release can also mention the alias's target, in signatures that have not changed.
		if mentioned := unnamed[qualifiedName(p.current.Obj())]; mentioned != nil {
			edits.add(mentioned, p.name, mentioned.Type())
		}
	}
	return edits
}

// mergedTypes reports released types that are now one type. A type switch cannot name a type twice.
func mergedTypes(pairs []typePair) (messages []string) {
	first := map[*types.Named]*types.TypeName{}
	for _, p := range pairs {
		switch {
		case p.current == nil || !p.name.Exported() || p.isMoved():
		case first[p.current] == nil:
			first[p.current] = p.name
		default:
			messages = append(messages, reportedName(p.name)+": now the same type as "+reportedName(first[p.current]))
		}
	}
	return messages
}

// lostImplementations maps each message that apidiff can print about an aliased type and an interface of its
// package to whether it is true. apidiff cannot tell, because a renamed type loses its unexported methods.
// An interface counts only if callers can reach it.
func lostImplementations(pairs []typePair, reached map[*types.TypeName]bool) map[string]bool {
	lost := map[string]bool{}
	for _, iface := range pairs {
		if iface.current == nil || !types.IsInterface(iface.released) || !types.IsInterface(iface.current) {
			continue
		}
		was, is := iface.released.Underlying().(*types.Interface), iface.current.Underlying().(*types.Interface)
		for _, p := range pairs {
			isAffected := p.hasAlias() || iface.hasAlias()
			if !isAffected || p.current == nil || p.name.Pkg() != iface.name.Pkg() {
				continue
			}
			message := reportedName(p.name) + ": no longer implements " + reportedName(iface.name)
			lostByValue := types.Implements(p.released, was) && !types.Implements(p.current, is)
			lostByPointer := types.Implements(types.NewPointer(p.released), was) && !types.Implements(types.NewPointer(p.current), is)
			lost[message] = reached[iface.released.Obj()] && (lostByValue || lostByPointer)
		}
	}
	return lost
}

// typeNames returns one name for each type of the module that the packages declare or alias. It prefers a
// declaration to an alias, and an exported name to an unexported one.
func typeNames(pkgs []*types.Package) []*types.TypeName {
	var exported, aliases, unexported []*types.TypeName
	for _, pkg := range pkgs {
		for name := range declaredTypes(pkg) {
			switch {
			case !name.Exported():
				unexported = append(unexported, name)
			case name.IsAlias():
				aliases = append(aliases, name)
			default:
				exported = append(exported, name)
			}
		}
	}
	seen := map[*types.Named]bool{nil: true}
	return slices.DeleteFunc(slices.Concat(exported, aliases, unexported), func(name *types.TypeName) bool {
		target := definition(name)
		isRepeated := seen[target]
		seen[target] = true
		return isRepeated
	})
}

// internalTypes returns the types of the internal packages that pkgs import, by qualified name.
func internalTypes(pkgs []*types.Package) map[string]*types.TypeName {
	found := map[string]*types.TypeName{}
	for _, pkg := range pkgs {
		for _, imported := range pkg.Imports() {
			for name := range declaredTypes(imported) {
				if isInternal(imported.Path()) && !name.IsAlias() {
					found[qualifiedName(name)] = name
				}
			}
		}
	}
	return found
}

func declaredTypes(pkg *types.Package) iter.Seq[*types.TypeName] {
	return func(yield func(*types.TypeName) bool) {
		for _, name := range pkg.Scope().Names() {
			if obj, ok := pkg.Scope().Lookup(name).(*types.TypeName); ok && !yield(obj) {
				return
			}
		}
	}
}

// definition returns the defined type of this module for which name can stand everywhere, or nil. A generic
// alias must pass on its type parameters in order, and must accept every type argument that its target accepts.
func definition(name *types.TypeName) *types.Named {
	if name == nil {
		return nil
	}
	target, ok := types.Unalias(name.Type()).(*types.Named)
	if !ok || target.Obj().Pkg() == nil || !inModule(target.Obj().Pkg().Path()) {
		return nil
	}
	if target.TypeArgs().Len() == 0 {
		return target
	}
	var parameters []types.Type
	for parameter := range target.Origin().TypeParams().TypeParams() {
		parameters = append(parameters, parameter)
	}
	alias := name.Type().(*types.Alias)
	if alias.TypeParams().Len() != len(parameters) {
		return nil
	}
	instance, err := types.Instantiate(nil, alias, parameters, true)
	if err != nil {
		return nil
	}
	arguments := slices.Collect(types.Unalias(instance).(*types.Named).TypeArgs().Types())
	if !slices.EqualFunc(arguments, parameters, types.Identical) {
		return nil
	}
	return target.Origin()
}

func qualifiedName(name *types.TypeName) string { return name.Pkg().Path() + "." + name.Name() }

// reportedName returns a name as apidiff prints it.
func reportedName(name *types.TypeName) string {
	return "." + strings.TrimPrefix(qualifiedName(name), modulePath)
}

func inModule(path string) bool { return strings.HasPrefix(path+"/", modulePath+"/") }

func isInternal(path string) bool { return strings.Contains(path+"/", "/internal/") }

// renames replaces type names in place, so that every signature and field that mentions a type follows.
type renames map[*types.TypeName]*types.TypeName

// adopt makes an alias the declaration of its target.
func (r renames) adopt(name *types.TypeName, target *types.Named) {
	if name.IsAlias() {
		r.add(target.Obj(), name, target)
		r.add(name, name, target)
	}
}

func (r renames) add(obj, as *types.TypeName, t types.Type) {
	r[obj] = types.NewTypeName(obj.Pos(), as.Pkg(), as.Name(), t)
}

// swap applies the renames. A second call undoes them.
func (r renames) swap() {
	for obj, other := range r {
		*obj, *other = *other, *obj
	}
}
