package main

import (
	"fmt"
	"go/types"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
)

const modulePath = "github.com/informerscope/informerscope"

// platform is a build configuration with its own exported API.
type platform struct{ goos, goarch, pattern string }

var platforms = []platform{
	{"linux", "amd64", "./..."},
	{"js", "wasm", "./wasm/..."},
}

func (p platform) file() string { return "api-" + p.goos + ".txt" }

// exportAPI returns the listing of the checkout's API.
func (c checkout) exportAPI(p platform) (string, error) {
	pkgs, err := c.loadAPI(p, p.pattern)
	if err != nil {
		return "", err
	}
	return verifiedListing(pkgs)
}

// verifiedListing returns the listing of the packages, or an error if it reads back as another API.
func verifiedListing(pkgs []*types.Package) (string, error) {
	text := writeListing(pkgs)
	listed, err := readListing(text)
	if err != nil {
		return "", fmt.Errorf("the listing is not valid Go: %w", err)
	}
	if changes := diffAPI(listed, pkgs); len(changes) > 0 {
		return "", fmt.Errorf("the listing differs from the API: %s", changes[0].Message)
	}
	return text, nil
}

// diffAPI returns the changes between two APIs. It edits the packages while it runs.
func diffAPI(released, current []*types.Package) []apidiff.Change {
	pairs := pairTypes(released, current)
	messages, lost := mergedTypes(pairs), lostImplementations(pairs, reachableTypes(released))
	for message, isLost := range lost {
		if isLost {
			messages = append(messages, message)
		}
	}
	slices.Sort(messages)

	isPublic := func(path string) bool { return !isInternal(path) }
	changes := diffPackages(released, current, pairs, isPublic)
	changes = append(changes, diffPackages(released, current, pairs, isInternal)...)
	changes = slices.DeleteFunc(changes, func(c apidiff.Change) bool {
		_, isDecided := lost[c.Message]
		return isDecided
	})
	for _, message := range messages {
		changes = append(changes, apidiff.Change{Message: message})
	}
	return changes
}

// diffPackages compares the packages with the selected paths. A type can succeed both a public and a moved
// type, but has only one name at a time. Here it has the name that the selected packages give it.
func diffPackages(released, current []*types.Package, pairs []typePair, selected func(path string) bool) []apidiff.Change {
	var own, others []typePair
	for _, p := range pairs {
		if selected(p.name.Pkg().Path()) {
			own = append(own, p)
		} else {
			others = append(others, p)
		}
	}
	edits := aliasRenames(released, append(own, others...))
	edits.swap()
	defer edits.swap()
	module := func(pkgs []*types.Package) *apidiff.Module {
		pkgs = slices.DeleteFunc(slices.Clone(pkgs), func(pkg *types.Package) bool { return !selected(pkg.Path()) })
		return &apidiff.Module{Path: modulePath, Packages: pkgs}
	}
	return apidiff.ModuleChanges(module(released), module(current)).Changes
}

// apiChanges returns the incompatible changes between a release's record and the current packages.
func apiChanges(release string, p platform, current []*types.Package) ([]string, error) {
	name := filepath.Join(release, p.file())
	text, err := readFixture(name)
	if err != nil {
		return nil, err
	}
	released, err := readListing(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	var messages []string
	for _, change := range diffAPI(followMoves(released, current)) {
		message := strings.TrimPrefix(strings.ReplaceAll(change.Message, modulePath+"/", ""), "./")
		if !change.Compatible && !countsNewOps(message) {
			messages = append(messages, message)
		}
	}
	return messages, nil
}

// countsNewOps reports whether a change only raises trace.NumOps. It must grow when an op is appended, because
// programs size arrays with it. Each op's own number is checked separately.
func countsNewOps(message string) bool {
	var released, current int
	_, err := fmt.Sscanf(message, "core/trace.NumOps: value changed from %d to %d", &released, &current)
	return err == nil && current > released
}
