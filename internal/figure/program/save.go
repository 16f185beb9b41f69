package program

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
)

// Saved returns the content of a saved figure. used has the number of records that the figure reads of each process.
//
// The file is made for a public repository. It names no folder, process or API server of the machine that made it.
func (r *Recording) Saved(used []int) ([]byte, error) {
	s := saver{paths: map[string]string{}, clusters: map[string]string{}}
	var sources []Source
	for _, source := range r.SourcesThatRan() {
		// The source's folder stays, because it gives the figure its title.
		s.paths[source.Path] = path.Join(path.Base(strings.TrimSuffix(source.Path, source.Name)), source.Name)
		source.Path = s.paths[source.Path]
		sources = append(sources, source)
	}
	ending := r.Ending
	ending.Site = s.site(ending.Site)

	var out bytes.Buffer
	fmt.Fprintf(&out, "{\n\"format\": %q,\n\"version\": %d,\n", savedFormat, savedVersion)
	if ending.Kind != "" {
		fmt.Fprintf(&out, "\"ending\": %s,\n", marshal(ending))
	}
	var processes [][]byte
	for i, p := range r.Recorded[:len(used)] {
		records, lastEvent := s.records(p, used[i])
		events, err := s.events(p, lastEvent)
		if err != nil {
			return nil, err
		}
		processes = append(processes, fmt.Appendf(nil, "{\n\"calls\": %s,\n\"trace\": %s\n}", list(marshalEach(records)), list(events)))
	}
	fmt.Fprintf(&out, "\"sources\": %s,\n\"processes\": %s\n}\n", list(marshalEach(sources)), list(processes))
	return out.Bytes(), nil
}

func marshal(value any) []byte {
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false) // an author reads the source in the file before publishing it
	_ = encoder.Encode(value)    // strings and numbers
	return bytes.TrimSpace(text.Bytes())
}

func marshalEach[T any](values []T) (texts [][]byte) {
	for _, value := range values {
		texts = append(texts, marshal(value))
	}
	return texts
}

// list returns a JSON array with an item on each line.
func list(items [][]byte) []byte {
	return slices.Concat([]byte("[\n"), bytes.Join(items, []byte(",\n")), []byte("\n]"))
}

// saver replaces the names that belong to a machine.
type saver struct {
	paths, clusters map[string]string
}

func (s saver) site(site *Site) *Site {
	if site == nil {
		return nil
	}
	saved := *site
	saved.File = s.paths[site.File] // "" if the figure lacks that source
	return &saved
}

// records returns the first records of a process, and the last event that they refer to.
func (s saver) records(p Process, used int) (records []Record, lastEvent uint64) {
	const margin = 200 // records in which the last steps' calls can return, and their responses arrive
	for _, record := range p.Records[:min(len(p.Records), used+margin)] {
		record.Site = s.site(record.Site)
		if records = append(records, record); record.Op == hookruntime.RecordEvents {
			lastEvent = uint64(record.ID)
		}
	}
	if len(records) < len(p.Records) {
		records = append(records, Record{Op: hookruntime.RecordLimit})
	}
	return records, lastEvent
}

// events returns the lines of a process's trace up to an event. The second writing drops the texts that the
// remaining events do not refer to.
func (s saver) events(p Process, last uint64) ([][]byte, error) {
	var recorded, kept, written bytes.Buffer
	if err := p.Trace.WriteJSON(&recorded); err != nil {
		return nil, err
	}
	seq := uint64(0)
	for line := range bytes.Lines(recorded.Bytes()) {
		var row []int64
		if isEvent := json.Unmarshal(line, &row) == nil; !isEvent {
			line = s.definition(p, line)
		} else if seq++; seq <= last {
			line = marshal(shownCells(row, p.Trace.Event(seq)))
		} else {
			break
		}
		kept.Write(bytes.TrimSpace(line))
		kept.WriteByte('\n')
	}
	file, err := trace.ReadFile(&kept)
	if err != nil {
		return nil, err
	}
	file.Recorder.Process = trace.Process{ClientGo: p.Trace.Process.ClientGo, Hooks: p.Trace.Process.Hooks}
	err = file.Recorder.WriteJSON(&written)
	return bytes.Split(bytes.TrimSpace(written.Bytes()), []byte("\n")), err
}

// shownCells returns the cells of an event's row without what no figure shows, such as the error of a request.
// Every event keeps its place, because the records count them.
func shownCells(row []int64, e trace.Event) []int64 {
	const key, val, a, b, site = 4, 9, 10, 11, 12 // see docs/reference/trace-format.md
	row = append(row, make([]int64, max(0, site+1-len(row)))...)
	switch op := e.Op; {
	case HasErrorMessage(e):
		row[val] = 0
	case op == trace.WriteDone:
		row[b] = 0
	case op < trace.Gap, op == trace.Enqueue, op == trace.WriteSend, op == trace.ObjectDiff:
	default:
		row[key], row[val], row[a], row[b], row[site] = 0, 0, 0, 0, 0
	}
	return row
}

// definition returns a line that is no event. A site keeps only the frame that a figure shows, an object keeps its
// name and its version, and an API server gets a number.
func (s saver) definition(p Process, line []byte) []byte {
	var cells []json.RawMessage
	if json.Unmarshal(line, &cells) == nil && string(cells[0]) == `"o"` {
		const throughDeleting = 7
		return marshal(cells[:min(len(cells), throughDeleting)])
	}
	var d struct {
		Def string `json:"def"`
		ID  int64  `json:"id"`
		trace.Component
	}
	switch _ = json.Unmarshal(line, &d); d.Def { // any other line stays as it is
	case "site":
		frames := []trace.Frame{{Func: "unknown"}}
		if own := s.site(p.SiteOf(trace.ID(d.ID))); own != nil && own.File != "" {
			frames[0] = trace.Frame{Func: own.Func, File: own.File, Line: own.Line}
		}
		return marshal(map[string]any{"def": d.Def, "id": d.ID, "frames": frames})
	case "component":
		if isReal := d.Cluster != "" && !strings.HasPrefix(d.Cluster, "fake"); isReal {
			if s.clusters[d.Cluster] == "" {
				s.clusters[d.Cluster] = "cluster " + strconv.Itoa(len(s.clusters)+1)
			}
			d.Cluster = s.clusters[d.Cluster]
		}
		d.Selector = ""
		return marshal(d)
	}
	return line
}
