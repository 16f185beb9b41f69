package scenarios

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// headerAliases maps client-go's names, in lower case, to header keys.
var headerAliases = map[string]string{"knownobjects": "known", "emitdeltatypereplaced": "emit-replaced"}

// pipelineHeaders configure parts that a lone structure lacks.
var pipelineHeaders = []string{"queue", "workers", "handlers", "transform", "server", "start", "limiter", "pages", "resync", "detector", "channels", "side", "orders"}

// structureViews are the views that Filled writes for a lone structure.
var structureViews = []string{"F", "S", "I"}

// structureNamed returns the structure with a name in any letter case, or "".
func structureNamed(name string) string {
	for _, structure := range sim.Structures() {
		if strings.EqualFold(name, structure) {
			return structure
		}
	}
	return ""
}

// Structure returns "DeltaFIFO" or "Indexer" if the scenario calls only that structure, and otherwise "".
// l can be nil.
func (l *Lesson) Structure() string {
	if l == nil {
		return ""
	}
	return l.config.Structure
}

func (p *parser) structure() string { return p.l.Structure() }

// isCall reports whether a line is a call of a structure, which can be "".
func isCall(structure, text string) bool {
	if structure == "" {
		return false
	}
	text, _, _ = strings.Cut(text, " => ")
	_, err := sim.ParseLineFor(structure, ascii(text, nil))
	return err == nil
}

func isMethod(name string) bool {
	all := append(sim.Methods(state.LoneFIFO), sim.Methods(state.LoneIndexer)...)
	return slices.ContainsFunc(all, func(v sim.Verb) bool { return v.Name == name })
}

func meansNil(word string) bool { return word == "none" || word == "nil" }

func (p *parser) known(words []string) error {
	if len(words) == 1 && meansNil(words[0]) {
		p.l.config.NoKnownObjects = true
		return nil
	}
	p.l.config.Known = words
	if err := sim.CheckObjects(words); err != nil {
		return p.fail("known: %w", sim.Plain(err))
	}
	return nil
}

// finishStructure refuses the header lines that do not fit the structure, and sets its defaults.
func (p *parser) finishStructure() error {
	l, structure := p.l, p.structure()
	if structure == "" {
		for _, key := range []string{"known", "emit-replaced"} {
			if p.line = p.header[key]; p.line != 0 {
				return p.fail("%s needs a structure: set the structure header to %s", key, state.LoneFIFO)
			}
		}
		return nil
	}
	foreign := "indexes"
	if structure == state.LoneIndexer {
		foreign = "emit-replaced"
	}
	unused := append([]string{foreign}, pipelineHeaders...)
	engines := []string{sim.StructureEngine(structure)}
	// The engines with a RealFIFO and atomic events have the same Indexer.
	if structure == state.LoneIndexer && slices.Equal(l.Engines, []string{FallbackEngine}) {
		engines = l.Engines
	}
	if !slices.Equal(l.Engines, engines) {
		unused = append(unused, "engines")
	}
	view := viewname.OfStructure(structure)
	if l.View != view {
		unused = append(unused, "view")
	}
	for _, key := range unused {
		if p.line = p.header[key]; p.line != 0 {
			return p.fail("%s does not apply to a lone %s: remove this line", key, structure)
		}
	}
	l.Engines, l.View, l.impliesEngine = engines, view, false
	if p.header["track"] == 0 {
		l.Track = "informer"
	}
	return nil
}

// structureHeader passes head the header lines of a World with a lone structure. Their values can be "".
func structureHeader(c sim.Config, head func(key, value string)) {
	head("structure", c.Structure)
	head("kind", c.Kind)
	head("indexes", strings.Join(c.Indexes, " "))
	head("known", strings.Join(c.Known, " "))
	if c.NoKnownObjects {
		head("known", "none")
	}
	if c.LegacySync {
		head("emit-replaced", "off")
	}
}
