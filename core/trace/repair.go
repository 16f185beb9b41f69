package trace

import (
	"bytes"
	"errors"
	"fmt"
	"strconv"
)

// DamageReason is the reason of the Gap that a repairing Decoder records in place of damaged lines.
const DamageReason = "damaged line"

// shortestRow is the size of the shortest event row, in bytes.
const shortestRow = len("[1]\n")

var errNUL = errors.New("unexpected NUL byte")

// repairState is what a Decoder with Repair knows about the current segment.
type repairState struct {
	readers      map[Process]*reader // by identity
	repeated     uint64              // how many of the next events an earlier copy has supplied
	uncounted    uint64              // the most events that the damaged bytes can have held
	cutBytes     int                 // the size of an invalid line and of NUL bytes, which can be the segment's end
	wasTruncated int                 // File.TruncatedAt before this segment
}

// Identity returns the fields of p that tell processes apart.
func (p Process) Identity() Process { return Process{Program: p.Program, PID: p.PID, Start: p.Start} }

func (d *Decoder) repairs() bool { return d.Repair && d.reader.version == version2 }

// reject handles a line of size bytes that could not be read.
func (d *Decoder) reject(err error, size int) {
	r := d.reader.r
	full := r.next > d.MaxEvents || max(len(r.parts), len(r.actors), len(r.components)) > maxParts
	if err != nil && d.repairs() && !full {
		d.damage(fmt.Errorf("line %d: %w", d.line+1, err), size)
		return
	}
	d.fail(err)
}

// damage records a Gap. The number of lost events is unknown, so later events lose the causes that
// precede it.
func (d *Decoder) damage(why error, size int) {
	r := d.reader
	d.uncounted += uint64(size/shortestRow + 1)
	r.err, d.cut, r.file.TruncatedAt = nil, nil, d.wasTruncated
	reason := r.r.Intern(DamageReason)
	if n := r.r.Len(); n > 0 && r.r.event(n).Op == Gap && r.r.event(n).Val == reason {
		return
	}
	if r.file.Damaged++; r.file.Damaged == 1 {
		r.file.Damage = why.Error()
	}
	r.r.Append(Event{Op: Gap, At: r.r.At, Val: reason, Flag: First})
	r.earlier, r.run = nil, run{file: r.next, seq: r.r.next}
}

// takeAfterDamage reads a line that is not a header. If it follows an invalid line or a NUL byte, those
// were damage and not the end of the segment.
func (d *Decoder) takeAfterDamage(line []byte) {
	switch {
	case d.cut != nil:
		d.damage(fmt.Errorf("line %d is not valid JSON", d.reader.file.TruncatedAt), d.cutBytes)
	case d.padded:
		d.reject(errNUL, d.cutBytes)
		d.open, d.padded = true, false
	}
	d.cutBytes = 0
	if d.open {
		d.takeLine(line)
	} else {
		d.reject(errors.New("expected a header"), len(line))
	}
}

// isDamagedHeader reports whether an invalid line was a header. The lines after it cannot be read,
// because their process and their time are unknown.
func isDamagedHeader(line []byte) bool {
	return bytes.Contains(line, []byte(`{"format":`)) || bytes.Contains(line, []byte(`"process":{`))
}

// takeRow reads the row that was just scanned from line.
func (d *Decoder) takeRow(line []byte) error {
	r := d.reader
	if r.quoted == 0 && d.repeated > 0 {
		d.repeated -= min(d.repeated, r.eventCount())
		r.at += r.cells[colTime]
		return nil
	}
	if r.quoted == 0 && r.file.Damaged > 0 {
		if uint64(r.cells[colCause]) >= r.next {
			r.cells[colCause] = 0
		}
		if _, defined := r.parts.get(r.cells[colPart]); !defined {
			r.cells = [columns]int64{colOp: int64(Heartbeat), colTime: r.cells[colTime]}
		}
	}
	return r.takeRow(line, d.MaxEvents)
}

// substitute defines an id whose definition was damaged, and returns its value.
func (d *reader) substitute(t *idTable, id int64) (v ID) {
	name := "(lost " + strconv.FormatInt(id, 10) + ")"
	switch t {
	case &d.texts:
		v = d.r.Intern(name)
	case &d.diffs:
		v = ID(d.r.AddDiff(Diff{Incomplete: DamageReason}))
	case &d.actors:
		if len(d.r.actors) < maxParts {
			v = ID(d.r.ActorID(name))
		}
	}
	t.set(id, v)
	return v
}

// resume prepares for a segment that may continue an earlier process, or repeat some of its events. It
// returns the number of the segment's first new event.
func (d *Decoder) resume(h *header, from uint64) uint64 {
	id, previous := h.Process.Identity(), d.reader
	switch known := d.readers[id]; {
	case known != nil && (id.Start != "" || from > 1):
		d.reader = known
	case previous.version != 0 && len(d.files) < MaxProcesses && (id != previous.r.Process.Identity() || from == 1):
		d.addFile()
	}
	r, uncounted := d.reader, d.uncounted
	if d.readers == nil {
		d.readers = map[Process]*reader{}
	}
	d.readers[id] = r
	d.repairState = repairState{readers: d.readers, wasTruncated: r.file.TruncatedAt}
	switch {
	case r.version != version2:
	case from < r.next && from > r.file.Skipped:
		d.repeated, from = r.next-from, r.next
	case r == previous && from > r.next && from-r.next <= uncounted: // the damage has its Gap already
		r.run.file, r.next = r.run.file+from-r.next, from
	}
	return from
}
