package trace

// idleCallRow is in the op column of a row that stands for idleCallEvents events: the NotePush that
// the other columns describe, and the NoteTake and NoteDone of a handler call that led to nothing.
const (
	idleCallRow    = 191
	idleCallEvents = 3
)

// idleCall records the events of the idleCallRow in d.cells.
func (d *reader) idleCall() error {
	part, key := d.cells[colPart], d.cells[colKey]
	d.cells[colOp] = int64(NotePush)
	err := d.eventRow()
	for _, op := range [...]Op{NoteTake, NoteDone} {
		if err == nil {
			d.cells = [columns]int64{colOp: int64(op), colPart: part, colFlag: int64(First), colKey: key, colCause: 1}
			err = d.eventRow()
		}
	}
	return err
}

// eventCount returns the number of events that a row of integers stands for.
func (w *row) eventCount() uint64 {
	if w.cells[colOp] == idleCallRow {
		return idleCallEvents
	}
	return 1
}
