package main

import (
	"go/token"
	"go/types"
	"maps"
	"slices"
)

// movedPackages maps the released path of an internal package to its current one. A caller cannot name such a
// package, so the move is no break. It can still use the fields and methods that the public API leads to.
var movedPackages = map[string]string{
	"internal/ui/flow":     "internal/diagram/flow",
	"internal/ui/layout":   "internal/diagram/layout",
	"internal/loopview":    "internal/diagram/loop",
	"internal/ui/loopview": "internal/diagram/loop",
	"internal/ui/pipeline": "internal/diagram/pipeline",

	"internal/ui/class":         "internal/screen/class",
	"internal/ui/corepath":      "internal/screen/course/corepath",
	"internal/ui/editor":        "internal/screen/editor",
	"internal/ui/interleavings": "internal/screen/stage/interleavings",
	"internal/ui/live":          "internal/screen/live",
	"internal/ui/liveindex":     "internal/screen/live/liveindex",
	"internal/ui/loopplay":      "internal/screen/stage/loopplay",
	"internal/ui/playground":    "internal/screen/playground",
	"internal/ui/quiz":          "internal/screen/quiz",
	"internal/ui/search":        "internal/screen/search",
	"internal/ui/start":         "internal/screen/start",
	"internal/ui/viewer/link":   "internal/ui/link",
	"internal/loopplay":         "internal/screen/stage/loopplay",
	"internal/viewer/link":      "internal/ui/link",

	"internal/post":          "internal/figure", // callers can reach only Figure and Image
	"internal/ui/codefigure": "internal/figure/codefigure",
	"internal/ui/standalone": "internal/figure/standalone",

	"internal/activity":              "internal/screen/live/activity",
	"internal/analysis":              "internal/diagnosis/analysis",
	"internal/analysis/evidence":     "internal/diagnosis/analysis/evidence",
	"internal/analysis/explain":      "internal/diagnosis/analysis/explain",
	"internal/analysis/faults":       "internal/diagnosis/analysis/faults",
	"internal/controlloop/apiserver": "internal/simulate/controlloop/apiserver",
	"internal/controlloop/engine":    "internal/simulate/controlloop/engine",
	"internal/controlloop/gocode":    "internal/simulate/controlloop/gocode",
	"internal/controlloop/script":    "internal/simulate/controlloop/script",
	"internal/conventions":           "internal/kube/conventions",
	"internal/coursefile":            "internal/simulate/coursefile",
	"internal/health":                "internal/kube/health",
	"internal/input":                 "internal/diagnosis/input",
	"internal/input/segments":        "internal/diagnosis/input/segments",
	"internal/labelselector":         "internal/kube/labelselector",
	"internal/live/activity":         "internal/screen/live/activity",
	"internal/live/changefeed":       "internal/diagnosis/watches/changefeed",
	"internal/live/changes":          "internal/diagnosis/watches/changes",
	"internal/live/changes/detect":   "internal/diagnosis/watches/changes/detect",
	"internal/live/changes/history":  "internal/diagnosis/watches/changes/history",
	"internal/live/changes/link":     "internal/diagnosis/watches/changes/link",
	"internal/live/watchfile":        "internal/diagnosis/watches/watchfile",
	"internal/load":                  "internal/simulate/load",
	"internal/load/answer":           "internal/simulate/load/answer",
	"internal/objectpath":            "internal/kube/objectpath",
	"internal/quantity":              "internal/text/quantity",
	"internal/redact":                "internal/text/redact",
	"internal/upstream":              "internal/listing/upstream",
	"internal/upstream/listing":      "internal/listing",
	"internal/upstream/walk":         "internal/listing/walk",
}

// followMoves adds a package of aliases to both APIs for each moved package. The aliases give the reachable types
// their released names, so these types are compared like any type behind an alias.
func followMoves(released, current []*types.Package) (before, after []*types.Package) {
	before, after = slices.Clone(released), slices.Clone(current)
	reached := reachableTypes(released)
	loaded := map[string]*types.Package{}
	addImported(loaded, current)
	for _, from := range slices.Sorted(maps.Keys(movedPackages)) {
		path, target := modulePath+"/"+from, loaded[modulePath+"/"+movedPackages[from]]
		if target == nil {
			continue // every mention of the package is reported as a change
		}
		was, is := types.NewPackage(path, target.Name()), types.NewPackage(path, target.Name())
		for name := range reached {
			if name.Pkg().Path() != path {
				continue
			}
			declareAlias(was, name)
			if successor, ok := target.Scope().Lookup(name.Name()).(*types.TypeName); ok {
				declareAlias(is, successor)
			}
		}
		before, after = append(before, was), append(after, is)
	}
	return before, after
}

func declareAlias(pkg *types.Package, target *types.TypeName) {
	name := types.NewTypeName(token.NoPos, pkg, target.Name(), nil)
	types.NewAlias(name, target.Type())
	pkg.Scope().Insert(name)
}

// addImported adds packages and everything that they import, by path.
func addImported(loaded map[string]*types.Package, pkgs []*types.Package) {
	for _, pkg := range pkgs {
		if loaded[pkg.Path()] == nil {
			loaded[pkg.Path()] = pkg
			addImported(loaded, pkg.Imports())
		}
	}
}

// reachableTypes returns the module's types that a caller can get to through exported names, fields and methods.
func reachableTypes(public []*types.Package) map[*types.TypeName]bool {
	var mentioned listing
	visit := func(obj types.Object) {
		if obj.Exported() {
			mentioned.require(obj.Type())
		}
	}
	for _, pkg := range public {
		for _, name := range pkg.Scope().Names() {
			visit(pkg.Scope().Lookup(name))
		}
	}
	reached := map[*types.TypeName]bool{}
	for i := 0; i < len(mentioned.pending); i++ {
		name := mentioned.pending[i].(*types.TypeName)
		if reached[name] || !inModule(name.Pkg().Path()) {
			continue
		}
		reached[name] = true
		switch t := name.Type().(type) {
		case *types.Alias:
			mentioned.require(t.Rhs())
		case *types.Named:
			mentioned.require(t.Underlying()) // a release's listing omits private fields
			for method := range t.Methods() {
				visit(method)
			}
		}
	}
	return reached
}
