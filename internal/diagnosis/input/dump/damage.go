package dump

import (
	"bufio"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/blocking"
	"github.com/informerscope/informerscope/internal/text/pasted"
)

const (
	maxLine   = 16 << 20 // bytes of a line that is searched for identities
	maxValues = 100_000  // of one field
)

// identity matches a field that says which object a piece of YAML or JSON belongs to.
var identity = regexp.MustCompile(`\b(kind|namespace|uid)["']?\s*:\s*["']?([\w.-]*)`)

// describeDamage narrows down which objects a damaged file can have held. If it lacks no text, they are among those
// that the text names, even where it is not valid.
func describeDamage(file segments.File, lacksText bool) blocking.Damage {
	seen, isWhole := identitiesIn(file)
	if lacksText || !isWhole || seen["kind"] == nil {
		return damageByPath(file.Path, seen)
	}
	d := blocking.Damage{File: file.Path, Kinds: map[string]bool{}, Namespaces: seen["namespace"], UIDs: seen["uid"]}
	for kind := range seen["kind"] {
		if kind != "List" {
			d.Kinds[kind], d.Kinds[strings.TrimSuffix(kind, "List")] = true, true // the items of a PodList have no kind
		}
	}
	// An empty value is one that the damage has made unreadable.
	for _, set := range []*map[string]bool{&d.Kinds, &d.Namespaces, &d.UIDs} {
		if (*set)[""] || len(*set) == 0 {
			*set = nil
		}
	}
	return d
}

// identitiesIn returns the values of each field that identity matches, and whether it read the whole file.
func identitiesIn(file segments.File) (seen map[string]map[string]bool, isWhole bool) {
	r, err := file.Open()
	if err != nil {
		return nil, false
	}
	defer r.Close()
	f, err := input.Open(r, input.MaxCLI)
	if err != nil {
		return nil, false
	}
	seen = map[string]map[string]bool{}
	lines := bufio.NewScanner(f.Reader())
	lines.Buffer(nil, maxLine)
	for lines.Scan() {
		line := pasted.Uncolour(lines.Text())
		if strings.Contains(line, "\x00") { // a part was overwritten
			return seen, false
		}
		hasField := strings.Contains(line, "kind") || strings.Contains(line, "namespace") || strings.Contains(line, "uid")
		if !hasField {
			continue
		}
		for _, match := range identity.FindAllStringSubmatch(managedField.Replace(line), -1) {
			field, value := match[1], match[2]
			if seen[field] == nil {
				seen[field] = map[string]bool{}
			}
			seen[field][strings.Clone(value)] = true
			if len(seen[field]) > maxValues {
				return seen, false
			}
		}
	}
	return seen, lines.Err() == nil
}

// managedField removes the keys of managedFields that look like an identity.
var managedField = strings.NewReplacer("f:kind", "", "f:namespace", "", "f:uid", "")

// damageByPath uses the layout of a dump, such as shop/pods.json, where the readable text agrees with it.
func damageByPath(file string, seen map[string]map[string]bool) blocking.Damage {
	d := blocking.Damage{File: file}
	parts := strings.Split(strings.TrimSuffix(filepath.ToSlash(file), path.Ext(file)), "/")
	nearest := parts[max(0, len(parts)-2):]
	if i := slices.Index(parts, "namespaces"); i >= 0 && i+2 < len(parts) {
		d.Namespaces = map[string]bool{parts[i+1]: true}
	} else if namespaces := seen["namespace"]; len(namespaces) == 1 && slices.ContainsFunc(nearest, func(part string) bool { return namespaces[part] }) {
		d.Namespaces = namespaces
	}
	kinds := map[string]bool{}
	for kind := range seen["kind"] {
		kind = strings.TrimSuffix(kind, "List")
		if slices.ContainsFunc(nearest, func(part string) bool { return isPlural(part, kind) }) {
			kinds[kind] = true
		}
	}
	if len(kinds) > 0 {
		d.Kinds = kinds
	}
	return d
}

// isPlural reports whether a name is that of a kind's resource, such as pods or ingresses.networking.k8s.io.
func isPlural(name, kind string) bool {
	name, _, _ = strings.Cut(name, ".")
	kind = strings.ToLower(kind)
	return kind != "" && slices.Contains([]string{kind + "s", kind + "es", strings.TrimSuffix(kind, "y") + "ies"}, name)
}

// folders says for each folder whether it is named after the namespace of all its objects.
type folders map[string]bool

func (f folders) add(file, namespace string) {
	if namespace == "" {
		return
	}
	folder := filepath.Dir(file)
	soFar, isKnown := f[folder]
	f[folder] = (soFar || !isKnown) && namespace == filepath.Base(folder)
}

// narrow gives damaged files the namespace of the files next to them.
func (f folders) narrow(damaged []blocking.Damage) {
	for i, d := range damaged {
		if folder := filepath.Dir(d.File); d.Namespaces == nil && f[folder] {
			damaged[i].Namespaces = map[string]bool{filepath.Base(folder): true}
		}
	}
}
