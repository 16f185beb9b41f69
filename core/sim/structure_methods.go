package sim

import (
	"fmt"
	"strings"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// arguments says what a method takes.
type arguments uint8

const (
	noArguments arguments = iota
	oneName
	oneObject // a name, and optionally a node and YAML
	objectList
	processResult
	indexSpec
	lookupArguments // those of the informer's verb with the same name
)

const errRequeue = "ErrRequeue"

var argumentFields = [...][]Field{
	oneName:         objectFields[:1],
	oneObject:       {objectFields[0], objectFields[1], {Name: "node", Before: "node=", Like: []string{"n1", "n2"}}, objectFields[4]},
	objectList:      {{Name: "objects", Kind: AnObject}},
	processResult:   {{Name: "process", Of: []string{errRequeue}}},
	indexSpec:       IndexFields,
	lookupArguments: nil,
}

// method is a method of DeltaFIFO, of Indexer or of both.
type method struct {
	name          string
	takes         arguments
	fifo, indexer string // its help; "" if that structure lacks it
}

const upTo32 = " (client-go up to 0.32)"

var methods = []method{
	{"Add", oneObject, "queue an Added delta", "store an object and index it"},
	{"Update", oneObject, "queue an Updated delta", "store a new version of an object and update its index entries"},
	{"Delete", oneName, "queue a Deleted delta, unless the key is unknown", "remove an object and its index entries"},
	{"Replace", objectList, "queue the listed objects, and a tombstone for every other queued or known key", "replace all objects and rebuild the indexes"},
	{"Resync", noArguments, "queue a Sync delta for each known object that has no deltas", "do nothing: an Indexer has nothing to resync"},
	{"Pop", processResult, "apply the first key's deltas to knownObjects, or wait for a key; ErrRequeue queues them again instead" + upTo32, ""},
	{"AddIfNotPresent", oneName, "queue a key's last popped deltas, or else an Added delta, unless the key is queued" + upTo32, ""},
	{"Close", noArguments, "make Pop return ErrFIFOClosed instead of waiting", ""},
	{"IsClosed", noArguments, "report whether Close was called", ""},
	{"HasSynced", noArguments, "report whether the initial keys have been popped", ""},
	{"KeyOf", oneName, "return an object's key", ""},
	{"Get", oneName, "return an object's deltas" + upTo32, "return the stored object that has the same key as an object"},
	{"GetByKey", oneName, "return a key's deltas" + upTo32, "return the stored object with a key"},
	{"List", noArguments, "return the newest object of each queued key" + upTo32, "return all stored objects"},
	{"ListKeys", noArguments, "return the queued keys" + upTo32, "return all stored keys"},
	{"ByIndex", lookupArguments, "", ""},
	{"IndexKeys", lookupArguments, "", ""},
	{"ListIndexFuncValues", lookupArguments, "", ""},
	{"Index", lookupArguments, "", ""},
	{"GetIndexers", lookupArguments, "", ""},
	{"AddIndexers", indexSpec, "", "add an index and fill it from the stored objects"},
}

func (m *method) help(structure string) string {
	switch {
	case structure == state.LoneFIFO:
		return m.fifo
	case structure != state.LoneIndexer:
		return ""
	case m.takes == lookupArguments:
		return verbs[m.name].help
	}
	return m.indexer
}

// methodNamed returns the method with a name in any letter case, or nil.
func methodNamed(name string) *method {
	for i := range methods {
		if strings.EqualFold(methods[i].name, name) {
			return &methods[i]
		}
	}
	return nil
}

// Structures returns the values of Config.Structure.
func Structures() []string { return []string{state.LoneFIFO, state.LoneIndexer} }

// StructureEngine returns the engine of a World with that Config.Structure.
func StructureEngine(structure string) string {
	if structure == state.LoneFIFO {
		return machine.Engines[0].Name
	}
	return Newest()
}

// Methods returns the commands of a World with that Config.Structure. It returns nil for "".
func Methods(structure string) (all []Verb) {
	for _, m := range methods {
		v := Verb{Name: m.name, Help: m.help(structure), Structure: structure, At: AtInformer, Fields: argumentFields[m.takes]}
		if m.takes == lookupArguments {
			v.Fields = verbs[m.name].form.fields
		}
		if v.Help != "" {
			all = append(all, v)
		}
	}
	return all
}

// VerbsFor returns Methods, or InGroups if structure is "".
func VerbsFor(structure string) []Verb {
	if structure == "" {
		return InGroups()
	}
	return Methods(structure)
}

func noMethod(structure, name string) error {
	var names []string
	for _, v := range Methods(structure) {
		names = append(names, v.Name)
	}
	return fmt.Errorf("sim: %s has no call %q: expected %s%s", structure, name, either(names), suggest.Near(name, names))
}

func needsStructure(c Command) error {
	structure := state.LoneFIFO
	if methodNamed(c.Verb).fifo == "" {
		structure = state.LoneIndexer
	}
	return fmt.Errorf("sim: %s is a direct call: set the structure header to %s", c, structure)
}
