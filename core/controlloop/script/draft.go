package script

import (
	"slices"
	"strings"
)

// Draft is what an editor can learn from declarations that may be incomplete or invalid.
type Draft struct {
	program   Program // only Kinds
	variants  []string
	objects   []string // Kind/name
	blocks    []string // the first word of each block around the cursor
	forKind   string
	variables []variable
}

// NewDraft reads declarations for a cursor on the given line, counted from 1.
func NewDraft(lines []string, cursor int) *Draft {
	d := &Draft{variants: []string{Original}}
	for _, line := range lines {
		switch words := strings.Fields(code(line)); {
		case len(words) > 1 && words[0] == "kind":
			k := &Kind{Name: words[1]}
			for _, word := range words[2:] {
				path, _, _ := strings.Cut(word, ":")
				k.Fields = append(k.Fields, Field{Path: path})
			}
			d.program.Kinds = append(d.program.Kinds, k)
		case len(words) > 1 && words[0] == "variant":
			d.variants = append(d.variants, words[1])
		case len(words) > 2 && words[0] == "object":
			d.objects = append(d.objects, words[1]+"/"+words[2])
		}
	}
	d.program.Kinds = append(d.program.Kinds, builtin...)
	for _, line := range lines[:min(max(cursor-1, 0), len(lines))] {
		d.follow(line)
	}
	return d
}

func withoutModifiers(words []string) []string {
	return slices.DeleteFunc(slices.Clone(words), func(w string) bool { return w == "try" || w == "expect" })
}

func (d *Draft) follow(line string) {
	words := append(withoutModifiers(strings.Fields(code(line))), "", "", "", "")
	if n := Nesting(line); n > 0 {
		d.blocks = append(d.blocks, words[0])
	} else if n < 0 && d.InBlock() {
		d.blocks = d.blocks[:len(d.blocks)-1]
	}
	switch {
	case words[0] == "For":
		d.forKind = words[1]
	case words[0] == "Reconcile":
		d.variables = nil
	case slices.Contains(Reads, words[2]):
		d.variables = append(d.variables, variable{words[0], d.program.Kind(words[3]), strings.HasSuffix(words[2], "List")})
	case words[0] == "for":
		for _, v := range d.variables {
			if v.name == words[3] {
				d.variables = append(d.variables, variable{words[1], v.kind, false})
				break
			}
		}
	}
}

// InBlock reports whether the cursor is inside a controller or a variant.
func (d *Draft) InBlock() bool { return len(d.blocks) > 0 }

// KindNames returns the declared and the built-in kinds.
func (d *Draft) KindNames() (names []string) {
	for _, k := range d.program.Kinds {
		names = append(names, k.Name)
	}
	return names
}

// paths returns the fields of k between a prefix and a suffix. With a suffix, they are the writable fields.
func paths(k *Kind, prefix, suffix string) (all []string) {
	if k == nil {
		return nil
	}
	for _, f := range k.AllFields() {
		if strings.HasSuffix(f.Path, ".") {
			all = append(all, prefix+f.Path)
		} else if suffix == "" || strings.Contains(f.Path, ".") {
			all = append(all, prefix+f.Path+suffix)
		}
	}
	return all
}

// Next returns the words that can follow the given words on the cursor's line.
func (d *Draft) Next(words []string) []string {
	if slices.Contains(d.blocks, "Reconcile") {
		return d.inReconciler(words)
	}
	n := len(words)
	if n == 0 {
		if slices.Contains(d.blocks, "controller") {
			return Settings
		}
		return []string{"controller", "cache", "client"}
	}
	switch first, last := words[0], words[n-1]; {
	case first == "object":
		return d.inEdit("create", words[1:])
	case first == "kubectl" && n > 1:
		return d.inEdit(words[1], words[2:])
	case last == "kubectl":
		return EditVerbs
	case last == "client":
		return []string{"qps=5 burst=10", "unlimited"}
	case last == "deploy":
		return d.variants
	case last == "forbid" || last == "permit":
		return Requests
	case n == 1 && slices.Contains([]string{"For", "Owns", "Watches", "cache", "lag"}, first), n == 2 && slices.Contains(Requests, last):
		return d.KindNames()
	case first == "cache" && n == 2:
		return []string{"selector", "disabled", "index", "default"}
	case !slices.Contains([]string{"For", "Owns", "Watches", "WithEventFilter"}, first):
		return nil
	case first == "Watches" && n == 2:
		return []string{"->"}
	case last == "->":
		return Mappings
	case last == string(ReferencedBy):
		return paths(d.program.Kind(d.forKind), "", "")
	case last == string(NamedIn) || last == "FieldChanged":
		return paths(d.program.Kind(words[1]), "", "")
	case n == 1 || last == "with" || last == "or" || strings.HasSuffix(last, ","):
		return Predicates
	case first == "WithEventFilter" || slices.Contains(words, "with"):
		return []string{"or"}
	case first == "Owns" && n == 2:
		return []string{"with", "MatchEveryOwner"}
	}
	return []string{"with"}
}

func (d *Draft) inEdit(verb string, words []string) (all []string) {
	switch n := len(words); {
	case n == 0:
		return d.KindNames()
	case n == 1:
		for _, o := range d.objects {
			if name, ok := strings.CutPrefix(o, words[0]+"/"); ok && verb != "create" {
				all = append(all, name)
			}
		}
	case verb != "delete" && !strings.HasSuffix(words[n-1], "="):
		return append(paths(d.program.Kind(words[0]), "", "="), "finalizers=", "owner=")
	}
	return all
}

func (d *Draft) inReconciler(typed []string) []string {
	var objects, lists, values, targets []string
	for _, v := range d.variables {
		switch {
		case slices.Contains(objects, v.name) || slices.Contains(lists, v.name):
		case v.list:
			lists, values = append(lists, v.name), append(values, "len("+v.name+")")
		default:
			objects = append(objects, v.name)
			values, targets = append(values, paths(v.kind, v.name+".", "")...), append(targets, paths(v.kind, v.name+".", " = ")...)
		}
	}
	words := withoutModifiers(typed)
	n := len(words)
	if len(typed) == 0 {
		return append(targets, Statements...)
	} else if n == 0 {
		return Writes
	}
	switch first, last := words[0], words[n-1]; {
	case first == "return":
		return Results
	case first == "#" || first == "Sleep":
		return nil
	case n == 2 && strings.HasSuffix(last, "=") && !strings.Contains(first, "."):
		return append([]string{"try"}, Reads...)
	case last == "Apply":
		return []string{"ConfigMap"}
	case last == "Create" || slices.Contains(Reads, last):
		return d.KindNames()
	case slices.Contains(Writes, last) || strings.HasSuffix(last, "Finalizer") || last == "ownedBy" || last == "owner=" || last == "plainOwner=":
		return objects
	case last == "in":
		return lists
	case n == 4 && strings.HasSuffix(words[2], "List"):
		return []string{"ownedBy", "where", "matching"}
	case n == 5 && last == "where":
		return paths(d.program.Kind(words[3]), "", "")
	case first == "Create" && !strings.HasSuffix(last, "="):
		return append([]string{"name=", "generateName=", "owner="}, paths(d.program.Kind(words[1]), "", "=")...)
	}
	return append(values, Operands...)
}
