package hookruntime

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"math/bits"
	"sort"
	"strconv"
	"unicode/utf8"
)

const (
	maxCachedTexts = 1 << 15
	maxParts       = 1<<15 - 1 // the limit of the format
	maxBufferBytes = 32 << 10
)

// encoder holds the numbering and the tables of the current segment.
type encoder struct {
	buffer            []byte
	seq, now, last    int64 // last is the time of the previous event
	flags             int64 // of the next event
	epoch             int64 // changes with the segment
	texts             map[string]int64
	sites             map[callStack]*callSite
	ids               struct{ text, object, site, diff, list, actor int64 }
	parts, components int64
}

// A traceEvent has the fields of the format. Cause is a sequence number.
type traceEvent struct {
	part                                             *tracePart
	key                                              string
	keyText                                          *definition // optional; remembers the id of key between events
	op, cause, actor, before, after, val, a, b, site int64
}

// definition is the id of something that each segment defines before its first use.
type definition struct{ id, epoch int64 }

// needs reports whether the segment lacks the definition, which the caller must then write.
func (r *recorder) needs(d *definition) bool {
	missing := d.epoch != r.epoch
	d.epoch = r.epoch
	return missing
}

type traceComponent struct {
	definition
	Kind         string `json:"kind"`
	Name         string `json:"name,omitempty"`
	Resource     string `json:"resource,omitempty"`
	ObjectKind   string `json:"objectKind,omitempty"`
	Cluster      string `json:"cluster,omitempty"`
	Namespace    string `json:"namespace,omitempty"`
	Selector     string `json:"selector,omitempty"`
	MetadataOnly bool   `json:"metadataOnly,omitempty"`
	Workers      int    `json:"workers,omitempty"`
	Site         int64  `json:"site,omitempty"`
	created      *callSite
}

type tracePart struct {
	definition
	component *traceComponent
	kind      string
	name      string // if it is empty, the component's name and suffix
	suffix    string
}

func (r *recorder) beginSegment() {
	r.encoder = encoder{seq: r.seq, now: r.now, epoch: r.epoch + 1, texts: map[string]int64{}, sites: r.sites, parts: r.parts, components: r.components}
	process, _ := json.Marshal(r.process) // strings and numbers
	r.buffer = fmt.Appendf(nil, `{"format":"informerscope-trace","version":2,"from":%d,"process":%s}`+"\n", r.seq+1, process)
}

// define writes a definition. Fields must encode as a JSON object that is not empty.
func (r *recorder) define(kind string, id int64, fields any) {
	text, _ := json.Marshal(fields) // strings and numbers
	r.buffer = fmt.Appendf(r.buffer, `{"def":"%s","id":%d,%s`+"\n", kind, id, text[1:])
}

// definePart returns false if the format has no id left for the part.
func (r *recorder) definePart(p *tracePart) bool {
	c := p.component
	if p.id == 0 {
		if r.parts == maxParts {
			r.notice("The program created too many queues, informers and handlers. Later ones are not recorded.")
			return false
		}
		r.parts++
		p.id = r.parts
	}
	if c.id == 0 {
		r.components++
		c.id = r.components
	}
	if r.needs(&c.definition) {
		if c.Name == "" {
			c.Name = c.created.name(c.Kind)
		}
		c.Site = r.siteID(c.created)
		r.define("component", c.id, c)
	}
	if r.needs(&p.definition) {
		name := p.name
		if name == "" {
			name = c.Name + p.suffix
		}
		r.define("part", p.id, map[string]any{"name": name, "kind": p.kind, "component": c.id})
	}
	return true
}

// text returns the id of s.
func (r *recorder) text(s string) int64 {
	id, ok := r.texts[s]
	if !ok {
		if len(r.texts) == maxCachedTexts {
			r.texts = map[string]int64{}
		}
		id = r.uncachedText(s)
		r.texts[s] = id
	}
	return id
}

// keyID returns the id of key, and looks it up only once per segment.
func (r *recorder) keyID(key string, d *definition) int64 {
	if r.needs(d) {
		d.id = r.text(shortKey(key))
	}
	return d.id
}

// uncachedText returns an id for a string that is unlikely to be used again.
func (r *recorder) uncachedText(s string) int64 {
	if s == "" {
		return 0
	}
	r.ids.text++
	b := strconv.AppendInt(append(r.buffer, `["t",`...), r.ids.text, 10)
	r.buffer = append(appendQuoted(append(b, ','), s), "]\n"...)
	return r.ids.text
}

// objectID returns the id of v.
func (r *recorder) objectID(v *objectVersion) int64 {
	if r.needs(&v.definition) {
		r.ids.object++
		v.id = r.ids.object
		key, uid := r.keyID(v.key, &v.keyText), r.text(v.uid)
		ownerKind, ownerName, ownerUID := r.text(v.ownerKind), r.text(v.ownerName), r.text(v.ownerUID)
		finalizers, status := r.text(v.finalizers), r.text(v.status)
		b := appendQuoted(appendNumbers(append(r.buffer, `["o",`...), v.id, key, uid), v.rv)
		r.buffer = endArray(append(b, ','), v.generation, bitIf(v.deleting, 1), ownerKind, ownerName, ownerUID, 0, 0, finalizers, status)
	}
	return v.id
}

// emit appends an event and returns its sequence number.
func (r *recorder) emit(e traceEvent) int64 {
	var part, key int64
	if e.part != nil {
		if (e.part.epoch != r.epoch || e.part.component.epoch != r.epoch) && !r.definePart(e.part) {
			return 0
		}
		part = e.part.id
	}
	for r.ids.actor < e.actor {
		r.ids.actor++
		r.define("actor", r.ids.actor, map[string]string{"name": fmt.Sprint("W", r.ids.actor)})
	}
	if e.keyText != nil {
		key = r.keyID(e.key, e.keyText)
	} else if e.key != "" {
		key = r.text(shortKey(e.key))
	}
	r.active = r.active || e.op != opTestBegin && e.op != opTestEnd && e.op != opTestDetail
	r.seq++
	seq := r.seq
	if e.op == opIdleCall {
		r.seq += 2 // the row stands for three events
	}
	back := bitIf(e.cause != 0 && seq-e.cause < 1<<31, seq-e.cause)
	r.buffer = endArray(append(r.buffer, '['), e.op, r.now-r.last, part, r.flags, key, back, e.actor, e.before, e.after, e.val, e.a, e.b, e.site)
	r.last, r.flags = r.now, r.flags&^flagFirst
	if len(r.buffer) > maxBufferBytes {
		r.flush()
	}
	return seq
}

// appendNumbers appends each number and a comma.
func appendNumbers(b []byte, numbers ...int64) []byte {
	for _, n := range numbers {
		switch u := uint64(n); {
		case u < 10:
			b = append(b, '0'+byte(u), ',')
		case u < 100:
			b = append(b, '0'+byte(u/10), '0'+byte(u%10), ',')
		case u < 1e8:
			b = append(appendDigits(b, u), ',')
		default:
			b = append(strconv.AppendInt(b, n, 10), ',')
		}
	}
	return b
}

// appendDigits appends a number from 1 to 10⁸-1. It splits the number into halves, pairs and digits
// within one word, so it needs no branch per digit.
func appendDigits(b []byte, n uint64) []byte {
	halves := n/10000 | n%10000<<32
	hundreds := halves * 10486 >> 20 & 0x0000007f0000007f
	pairs := hundreds | (halves-100*hundreds)<<16
	tens := pairs * 103 >> 10 & 0x000f000f000f000f
	digits := tens | (pairs-10*tens)<<8
	zeros := bits.TrailingZeros64(digits) / 8
	b = binary.LittleEndian.AppendUint64(b, (digits|0x3030303030303030)>>(8*zeros))
	return b[:len(b)-zeros]
}

// endArray appends the numbers without trailing zeros, and ends the line.
func endArray(b []byte, numbers ...int64) []byte {
	for len(numbers) > 0 && numbers[len(numbers)-1] == 0 {
		numbers = numbers[:len(numbers)-1]
	}
	b = appendNumbers(b, numbers...)
	return append(b[:len(b)-1], "]\n"...)
}

func appendQuoted(b []byte, s string) []byte {
	for i := 0; i < len(s); i++ {
		if c := s[i]; c < ' ' || c == '"' || c == '\\' || c >= utf8.RuneSelf {
			quoted, _ := json.Marshal(s) // a string always encodes
			return append(b, quoted...)
		}
	}
	return append(append(append(b, '"'), s...), '"')
}

func sortedKeys[K comparable, V any](m map[K]V, less func(a, b K) bool) []K {
	keys := make([]K, 0, len(m))
	for k := range m {
		keys = append(keys, k)
	}
	sort.Slice(keys, func(i, j int) bool { return less(keys[i], keys[j]) })
	return keys
}

func sortedNames[V any](m map[string]V) []string {
	return sortedKeys(m, func(a, b string) bool { return a < b })
}
