package demo

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/text"
)

// Limits of an author's names.
const (
	MaxNames      = 12
	MaxNameLength = 127 // characters: a namespace, a slash and a generated name
	maxReplicas   = 3
)

// defaultPods are few, and each has its own colour, so that a reader can follow one.
var defaultPods = []pod{{"api", "api"}, {"cart", "cart"}, {"db", "db"}, {"shop", "shop"}, {"web", "web"}}

// NameError says why New rejected a list of names, as a message that the caller can translate.
type NameError struct {
	ID   string
	Args []string
}

func (e *NameError) Error() string { return text.In("en", e.ID, e.Args...) }

type pod struct{ key, owner string }

// podsOf returns at most MaxNames Pods. A name with an ordinal or a generated suffix is one Pod. Any other name
// is a workload, which gets as many replicas as there is room for.
func podsOf(names []string) ([]pod, error) {
	names, err := cleaned(names)
	if err != nil {
		return nil, err
	}
	if len(names) == 0 {
		return defaultPods, nil
	}
	workloads := 0
	for _, name := range names {
		if ownerOf(name) == "" {
			workloads++
		}
	}
	replicas := min(maxReplicas, 1+(MaxNames-len(names))/max(1, workloads))
	var pods []pod
	for _, name := range names {
		owner := ownerOf(name)
		if owner != "" || replicas == 1 {
			pods = append(pods, pod{name, cmp.Or(owner, name)})
			continue
		}
		for n := range replicas {
			key := name + "-" + strconv.Itoa(n+1)
			if !slices.Contains(names, key) {
				pods = append(pods, pod{key, name})
			}
		}
	}
	return pods, nil
}

// cleaned returns the distinct names.
func cleaned(names []string) (distinct []string, err error) {
	for _, name := range names {
		name = strings.Join(strings.Fields(name), "-")
		name = strings.TrimPrefix(name, "pod/") // from kubectl get -o name
		if name == "" || slices.Contains(distinct, name) {
			continue
		}
		if len(distinct) == MaxNames {
			return nil, &NameError{"narration.names.many", []string{"max", strconv.Itoa(MaxNames)}}
		}
		if err := checkName(name); err != nil {
			return nil, err
		}
		distinct = append(distinct, name)
	}
	return distinct, nil
}

func checkName(name string) error {
	const quoted = 20 // characters of a long name
	if runes := []rune(name); len(runes) > MaxNameLength {
		return &NameError{"narration.names.long", []string{"name", text.Visible(string(runes[:quoted])), "max", strconv.Itoa(MaxNameLength)}}
	}
	parts := strings.Split(name, "/")
	isKey := len(parts) <= 2 && !slices.Contains(parts, "")
	isVisible := utf8.ValidString(name) && !strings.ContainsFunc(name, func(r rune) bool { return !unicode.IsPrint(r) })
	if !isKey || !isVisible {
		return &NameError{"narration.names.invalid", []string{"name", text.Visible(name)}}
	}
	return nil
}

// ownerOf returns the workload that a Pod's name suggests, or "" if the name does not look like a Pod's.
func ownerOf(name string) string {
	const digits = "0123456789"
	const generated = "bcdfghjklmnpqrstvwxz" + digits
	const alphanumeric = generated + "aeiouy" // people make up suffixes such as abcde
	if replicaSet := withoutSuffix(name, alphanumeric, 5, 5); replicaSet != "" {
		if deployment := withoutSuffix(replicaSet, generated, 4, 10); deployment != "" {
			return deployment
		}
	}
	return cmp.Or(withoutSuffix(name, generated, 5, 5), withoutSuffix(name, digits, 1, 10))
}

// withoutSuffix returns a name up to its last hyphen if the rest has the given alphabet and length, or else "".
func withoutSuffix(name, alphabet string, shortest, longest int) string {
	hyphen := strings.LastIndexByte(name, '-')
	suffix := name[hyphen+1:]
	fits := len(suffix) >= shortest && len(suffix) <= longest
	if hyphen < 0 || !fits || strings.Trim(suffix, alphabet) != "" {
		return ""
	}
	return name[:hyphen]
}
