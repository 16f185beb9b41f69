package main

import (
	"fmt"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
)

const modulePath = "github.com/informerscope/informerscope"

// exportAPI returns the listing of the checkout's kept API.
func (c checkout) exportAPI() (string, error) {
	kept, err := readKeptAPI()
	if err != nil {
		return "", err
	}
	pkgs, err := c.loadAPI(kept.packages())
	if err != nil {
		return "", err
	}
	if missing := kept.missingFrom(pkgs); len(missing) > 0 {
		return "", fmt.Errorf("%s has names that do not exist: %s", namesFile, strings.Join(missing, ", "))
	}
	return verifiedListing(pkgs, kept)
}

// verifiedListing returns the listing of the packages, or an error if the packages are incompatible with it.
func verifiedListing(pkgs []*types.Package, kept keptAPI) (string, error) {
	text := writeListing(pkgs, kept)
	listed, err := readListing(text)
	if err != nil {
		return "", fmt.Errorf("the listing is not valid Go: %w", err)
	}
	if changes := incompatibleChanges(listed, pkgs); len(changes) > 0 {
		return "", fmt.Errorf("the listing differs from the API: %s", changes[0])
	}
	return text, nil
}

// apiChanges returns the incompatible changes between a listing and the checkout.
func (c checkout) apiChanges(listing string) ([]string, error) {
	released, err := readListing(listing)
	if err != nil {
		return nil, err
	}
	var paths []string
	for _, pkg := range released {
		paths = append(paths, pkg.Path())
	}
	current, err := c.loadAPI(paths)
	if err != nil {
		return nil, err
	}
	changes := slices.DeleteFunc(incompatibleChanges(released, current), countsNewOps)
	changes = slices.DeleteFunc(changes, addsEngines)
	return slices.DeleteFunc(changes, changesInternalType), nil
}

func incompatibleChanges(released, current []*types.Package) (messages []string) {
	report := apidiff.ModuleChanges(&apidiff.Module{Path: modulePath, Packages: released}, &apidiff.Module{Path: modulePath, Packages: current})
	for _, change := range report.Changes {
		if !change.Compatible {
			messages = append(messages, strings.TrimPrefix(strings.ReplaceAll(change.Message, modulePath+"/", ""), "./"))
		}
	}
	slices.Sort(messages)
	return messages
}

// countsNewOps reports whether a change only raises trace.NumOps. It must grow when an op is appended, because
// programs size arrays with it. Each op's own number is checked separately.
func countsNewOps(message string) bool {
	var released, current int
	_, err := fmt.Sscanf(message, "core/trace.NumOps: value changed from %d to %d", &released, &current)
	return err == nil && current > released
}

// addsEngines reports whether a change only lengthens the array machine.Engines, which gets a row for each
// client-go that works differently.
func addsEngines(message string) bool {
	var released, current int
	_, err := fmt.Sscanf(message, "core/machine.Engines: changed from [%d]Engine to [%d]Engine", &released, &current)
	return err == nil && current > released
}

// changesInternalType reports whether a change is to the result of a method that returns an internal type. The manual
// says that those types can change.
func changesInternalType(message string) bool {
	name, change, _ := strings.Cut(message, ": ")
	returnsInternalType := name == "core/sim.(*World).Loop" || name == "scenarios.(*Lesson).Program"
	return returnsInternalType && strings.HasPrefix(change, "changed from ")
}
