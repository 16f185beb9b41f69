package anonymise

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/vocabulary"
)

// maxShortNames limits the table of short pseudonyms. Further strings get a longer pseudonym from a
// salted hash, which needs no memory.
const maxShortNames = 100_000

// Resource anonymises the objects of one resource while they are recorded, in bounded memory. It replaces
// everything that is not Kubernetes API vocabulary. Equal strings get equal pseudonyms, so selectors and
// references still match. It is safe for concurrent use. A nil Resource replaces nothing.
type Resource struct {
	api    vocabulary.Set
	custom bool   // a custom resource gives familiar field names its own meanings
	salt   string // never written, so a guessed name cannot be checked against the trace

	mu    sync.Mutex
	short map[int64]int64
}

// NewResource returns a Resource for the objects of a kind.
func NewResource(apiVersion, kind string) *Resource {
	api := vocabulary.Load()
	builtIn := api.Has("word", apiVersion) && api.Has("word", kind)
	return &Resource{api: api, custom: !builtIn, salt: rand.Text(), short: map[int64]int64{}}
}

var (
	quantity = regexp.MustCompile(`^[0-9]+(\.[0-9]+)?([numkMGTPE%]|[KMGTPE]i|e[0-9]+)?$`)
	version  = regexp.MustCompile(`^v[0-9]+((alpha|beta)[0-9]+)?$`)
)

// Source anonymises a trace's header.
func (a *Resource) Source(s trace.Source) trace.Source {
	if a == nil {
		return s
	}
	s.Anonymised, s.Namespace = true, a.name(s.Namespace)
	if a.custom {
		s.Group, s.Resource, s.Kind = a.name(s.Group)+".example", a.name(s.Resource), strings.ToUpper(a.name(s.Kind))
		if !version.MatchString(s.Version) {
			s.Version = "v1"
		}
	}
	return s
}

// Object anonymises the JSON of an API object.
func (a *Resource) Object(raw []byte) ([]byte, error) {
	if a == nil {
		return raw, nil
	}
	return maskJSON(a, location{}, raw)
}

func (a *Resource) member(masked map[string]any, at location, key string, v any) {
	inner := at.below(key)
	_, isString := v.(string)
	switch {
	case a.api.Has("resources", at.field) && a.api.Has("word", key): // cpu, memory
	case isString && a.api.Has("map", at.field) || !a.api.Has("field", key):
		key = a.labelKey(key)
		inner.private = true
	}
	masked[key] = mask(a, inner, v)
}

func (a *Resource) keepsNumber(at location) bool {
	hasKnownMeaning := !a.custom || a.api.Has("counter", at.field)
	return !at.private && a.api.Has("number", at.field) && hasKnownMeaning
}

func (a *Resource) text(at location, s string) string {
	switch {
	case a.api.Has("labelKey", at.field):
		return a.labelKey(s)
	case at.private || !a.keeps(s, at):
		return a.name(s)
	}
	return s
}

// keeps reports whether a string is one of the values that the API defines for its field.
func (a *Resource) keeps(s string, at location) bool {
	switch {
	case at.field == "resourceVersion":
		return strings.Trim(s, "0123456789") == ""
	case a.api.Has("time", at.field):
		_, err := time.Parse(time.RFC3339, s)
		return err == nil
	case a.api.Has("resources", at.parent) && a.api.Has("word", at.field), a.api.Has("quantity", at.field):
		return !a.custom && quantity.MatchString(s)
	}
	return a.api.Has("enum", at.field) && a.api.Has("word", s)
}

// labelKey keeps well-known label and annotation keys, which must match in full.
func (a *Resource) labelKey(key string) string {
	if strings.Contains(key, "/") && a.api.Has("word", key) {
		return key
	}
	return a.name(key)
}

func (a *Resource) name(s string) string {
	if s == "" {
		return ""
	}
	return "n" + strconv.FormatInt(a.number(s), 10)
}

func (a *Resource) number(s string) int64 {
	sum := sha256.Sum256([]byte(a.salt + s))
	hash := int64(binary.BigEndian.Uint64(sum[:]) >> 1)
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.short[hash] == 0 {
		if len(a.short) == maxShortNames {
			return hash
		}
		a.short[hash] = int64(len(a.short) + 1)
	}
	return a.short[hash]
}
