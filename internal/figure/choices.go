package figure

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/scenarios"
)

// This file tells an editor what it can offer.

// OptionsBelow returns the options that a block can have below its first lines, apart from those that they set. It
// returns nil below a step. takesSteps is false if the lines name a source.
func OptionsBelow(lines []string) (names []string, takesSteps bool) {
	head, hasSource := readHead(lines)
	if head < len(lines) {
		return nil, !hasSource
	}
	names = optionNames()
	if !hasSource {
		names = slices.Concat(sources, names)
	}
	screen := ReadBlock(strings.Join(lines, "\n")).Settings["screen"]
	names = append(names, parametersOf(strings.ToLower(screen))...)
	return slices.DeleteFunc(names, func(name string) bool { return hasSetting(lines, name) }), !hasSource
}

// Choices returns the values of an option that do not depend on the block, or nil if it takes any text or number.
func Choices(name string) (values []string) {
	switch name {
	case "figure":
		for _, f := range catalog.All {
			values = append(values, f.ID)
		}
		return values
	case "lesson":
		for _, l := range scenarios.List() {
			values = append(values, l.ID)
		}
		return values
	case "exercise":
		for _, x := range scenarios.Exercises() {
			values = append(values, x.ID)
		}
		return values
	case "screen":
		return slices.Clone(screens)
	case "format":
		return FormatNames(true)
	case "engine":
		return sim.Engines()
	case "queue":
		return sim.Queues()
	case "lanes": // and the names of the run's own parties
		return strings.Fields("client server reflector cache handler queue worker")
	case "step", "from", "to":
		return []string{lastStep}
	}
	row := new(Options).named(name)
	if row.isSwitch() {
		return []string{"true", "false"}
	}
	return row.oneOf
}
