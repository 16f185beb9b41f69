package trace

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	mathbits "math/bits"

	"github.com/informerscope/informerscope/internal/text/commandline"
)

// The columns of an event row. The ones that are most often zero come last.
const (
	colOp = iota
	colTime
	colPart
	colFlag
	colKey
	colCause
	colActor
	colBefore
	colAfter
	colVal
	colA
	colB
	colSite
	colStatus // only an object has it
	columns
)

// row is one scanned array line of format 2. Elements beyond the known columns are ignored.
type row struct {
	cells   [columns]int64 // a number, or the start and end of a string in the high and low halves
	quoted  uint           // one bit per column that holds a string
	escaped bool           // some string is not plain ASCII
}

// scan reads an array of integers and strings without white space from the start of p. It returns the
// array's length in bytes, or 0 if p starts with anything else. It makes no calls, which are slow in
// WebAssembly.
func (w *row) scan(p []byte) int {
	if len(p) == 0 || p[0] != '[' {
		return 0
	}
	*w = row{}
	for i, col := 1, uint(0); i+1 < len(p); col++ {
		// Nearly all cells are short numbers. Converting eight bytes at once avoids a branch per digit.
		for ; i+8 <= len(p) && col < columns; col++ {
			digits := binary.LittleEndian.Uint64(p[i:]) ^ 0x3030303030303030
			width := uint(mathbits.TrailingZeros64((digits+0x7676767676767676|digits)&0x8080808080808080)) & 56
			if width == 0 { // no digits, or more than seven
				break
			}
			v := digits << ((64 - width) & 63)
			v = (v*10 + v>>8) & 0x00ff00ff00ff00ff
			v = (v*100 + v>>16) & 0x0000ffff0000ffff
			w.cells[col] = int64((v*10000 + v>>32) & 0xffffffff)
			i += int(width/8) + 1
			if end := byte(digits>>width) ^ '0'; end == ']' {
				return i
			} else if end != ',' {
				return 0
			}
		}
		if i >= len(p) {
			return 0
		}
		c, start, v := p[i], i, uint64(0)
		if c == '"' {
			for i++; i < len(p) && p[i] != '"'; i++ {
				switch b := p[i]; {
				case b < ' ':
					return 0
				case b == '\\':
					w.escaped = true
					if i++; i < len(p) && p[i] < ' ' {
						return 0
					}
				case b > '~':
					w.escaped = true
				}
			}
			i++
			v = uint64(start)<<32 | uint64(i)
			if col < columns {
				w.quoted |= 1 << col
			}
		} else {
			most := uint64(math.MaxInt64)
			if c == '-' {
				i, start, most = i+1, start+1, most+1
			}
			for ; i < len(p) && p[i]-'0' <= 9; i++ {
				v = v*10 + uint64(p[i]-'0')
			}
			if n := i - start; n == 0 || n > 19 || v > most {
				return 0
			}
			if c == '-' {
				v = -v
			}
		}
		if col < columns {
			w.cells[col] = int64(v)
		}
		switch {
		case i >= len(p):
			return 0
		case p[i] == ']':
			return i + 1
		case p[i] != ',':
			return 0
		}
		i++
	}
	return 0
}

// takeRow reads the row that was just scanned from line.
func (d *reader) takeRow(line []byte, maxEvents uint64) error {
	c := &d.cells
	if d.quoted == 0 {
		if d.r.next > maxEvents {
			return fmt.Errorf("more than %d events", maxEvents)
		}
		if c[colOp] == idleCallRow {
			return d.idleCall()
		}
		return d.eventRow()
	}
	if d.quoted&3 != 1 || c[1] <= 0 {
		return errors.New("expected an event of integers, or a definition with a positive id")
	}
	switch tag := d.str(line, 0); {
	case tag == "t" && d.quoted&4 != 0:
		if text := d.str(line, 2); c[3] == 1 {
			d.texts.set(c[1], d.r.Fresh(text))
		} else {
			d.texts.set(c[1], d.r.Intern(text))
		}
	case tag == "o" && d.quoted&(1<<5|1<<6) == 0:
		id := d.r.AddObject(Object{Key: d.str(line, 2), UID: d.str(line, 3), RV: d.str(line, 4), Node: d.str(line, 10), Body: d.body(d.str(line, 11))})
		m := Meta{Generation: c[5], Deleting: c[6] != 0, OwnerKind: d.textID(line, 7), OwnerName: d.textID(line, 8), OwnerUID: d.textID(line, 9),
			Finalizers: d.textID(line, 12), Status: d.textID(line, colStatus)}
		if m != (Meta{}) {
			d.r.SetMeta(id, m)
		}
		d.objects.set(c[1], id)
	default:
		return errors.New(`invalid definition: expected ["t",id,"text"] or ["o",id,key,uid,rv,generation,deleting,…]`)
	}
	return d.err
}

// str returns a column that holds a string or a text id.
func (d *reader) str(line []byte, col uint) string {
	v := d.cells[col]
	switch {
	case v == 0:
		return ""
	case d.quoted&(1<<col) == 0:
		return d.r.Text(d.lookup(&d.texts, "text", v))
	}
	quoted := line[v>>32 : uint32(v)]
	if !d.escaped {
		return string(quoted[1 : len(quoted)-1])
	}
	var s string
	if err := json.Unmarshal(quoted, &s); err != nil {
		d.err = err
	}
	return s
}

func (d *reader) textID(line []byte, col uint) ID {
	if d.quoted&(1<<col) != 0 {
		return d.r.Intern(d.str(line, col))
	}
	return d.lookup(&d.texts, "text", d.cells[col])
}

// eventRow validates d.cells as an event of either format and records it.
func (d *reader) eventRow() error {
	c, r := &d.cells, d.r
	op := Op(c[colOp])
	rule := &rules[op]
	if int64(op) != c[colOp] || !rule.known {
		if int64(op) != c[colOp] || op < firstSkippable {
			return fmt.Errorf("unknown op %d: the trace may need a newer release of Informerscope", c[colOp])
		}
		clear(c[colKey:])
	}
	at := d.at + c[colTime]
	if at < 0 || uint64(c[colA]) > rule.a || uint64(c[colB]) > rule.b || uint64(c[colBefore]) > rule.before ||
		uint64(c[colAfter]|c[colFlag]) > math.MaxUint8 || uint64(c[colCause]) >= d.next {
		return d.badOperand(op, at)
	}
	vals, what := &d.texts, "text"
	if rule.object {
		vals, what = &d.objects, "object"
	}
	part, actor, key, val, site := d.parts.quick(c[colPart]), d.actors.quick(c[colActor]), d.texts.quick(c[colKey]), vals.quick(c[colVal]), d.sites.quick(c[colSite])
	if part|actor|key|val|site == undefined {
		part, actor = d.lookup(&d.parts, "part", c[colPart]), d.lookup(&d.actors, "actor", c[colActor])
		key, val, site = d.lookup(&d.texts, "text", c[colKey]), d.lookup(vals, what, c[colVal]), d.lookup(&d.sites, "site", c[colSite])
	}
	switch op {
	case ObjectDiff, WriteDiff, CacheMutation, ObjectSeen:
		c[colA] = int64(d.lookup(&d.diffs, "diff", c[colA]))
	case FaultPlan:
		if c[colA] == 1 && d.err == nil { // older releases stored the command with its values
			val = r.Intern(commandline.WithoutValues(r.Text(val)))
		}
	case Annotation:
		if paused := d.pauseOf(part, val); paused != None {
			op, val = paused, 0
		}
	case WriteDone:
		c[colB] = int64(d.message(d.lookup(&d.texts, "text", c[colB])))
	}
	if rule.message && val != 0 {
		val = d.message(val)
	}
	if op.Lists() {
		c[colA] = d.takeList(c[colA], c[colB])
	}
	if d.err != nil {
		return fmt.Errorf("event %d: %w", d.next, d.err)
	}
	if d.missing > 0 {
		d.markMissing(at)
	}
	seq, e := r.next, r.grow()
	e.Seq, e.At, e.A, e.B, e.Key, e.Val = seq, at, c[colA], c[colB], key, val
	e.Part, e.Actor, e.Op = uint16(part), uint16(actor), op
	e.Before, e.After, e.Flag = uint8(c[colBefore]), uint8(c[colAfter]), uint8(c[colFlag])&(First|Restated)
	r.next, r.At, r.Actor, d.at = seq+1, at, e.Actor, at
	if back := uint64(c[colCause]); back > d.next-d.run.file {
		r.Link(seq, d.beforeHole(d.next-back), site)
	} else if back != 0 || site != 0 {
		r.setLink(seq, link{uint32(back), site})
	}
	d.next++
	if op == Enqueue {
		d.inferEdge(e)
	}
	return nil
}

// rule is what the reader checks of an op: the largest operands, compared as unsigned numbers.
type rule struct {
	a, b, before  uint64
	known, object bool
	message       bool // see quotesProgram
}

var rules = func() (all [256]rule) {
	for i := range all {
		op := Op(i)
		info := op.info()
		all[i] = rule{a: operandLimit(op, info.A), b: operandLimit(op, info.B), before: min(operandLimit(op, info.Before), math.MaxUint8),
			known: op != None && info != &unknownInfo, object: info.Object, message: quotesProgram(op)}
	}
	return all
}()

func operandLimit(op Op, name string) uint64 {
	switch name {
	case "deltas", "count", "failures", "page":
		return math.MaxInt32
	case "lost":
		return math.MaxInt64
	case "depth":
		return math.MaxUint8
	case "passed", "over":
		return 1
	case "call":
		return uint64(NoteDelete)
	case "method":
		return uint64(CallAddRateLimited)
	case "verb":
		return uint64(VerbDeleteCollection)
	case "type":
		if op == ReflEvent {
			return uint64(WatchError)
		}
		return uint64(DeltaBookmark)
	}
	return math.MaxUint64
}

// badOperand names the operand that eventRow rejected.
func (d *reader) badOperand(op Op, at int64) error {
	c, info, rule := &d.cells, op.info(), &rules[op]
	name, value, most := "at", at, uint64(math.MaxInt64)
	check := func(n string, col int, limit uint64) {
		if uint64(value) <= most {
			name, value, most = n, c[col], limit
		}
	}
	check(info.A, colA, rule.a)
	check(info.B, colB, rule.b)
	check("before", colBefore, math.MaxUint8)
	check(info.Before, colBefore, rule.before)
	check("after", colAfter, math.MaxUint8)
	check("flags", colFlag, math.MaxUint8)
	check("cause", colCause, d.next-1)
	return fmt.Errorf("event %d: %s: %s is %d, expected 0 to %d", d.next, op, name, value, most)
}
