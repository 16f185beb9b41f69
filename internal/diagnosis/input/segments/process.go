package segments

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// Process is the recording of one run of a program.
type Process struct {
	trace.Process
	// Name is unique in a Set: the folder that the recorder wrote, or else a name like such a folder's.
	Name     string
	Segments []*Segment // in order, without copies
}

// IsNamed reports whether a user can mean a process by a name: its unique name, a path to its folder, a
// folder above it, its program or its pid.
func IsNamed(p trace.Process, unique, name string) bool {
	name = strings.TrimSuffix(name, "/")
	return name == unique || name == p.Program || name == strconv.Itoa(p.PID) ||
		strings.HasSuffix(name, "/"+unique) || strings.HasPrefix(unique, name+"/")
}

// Older orders processes by their start.
func Older(a, b trace.Process) int {
	x, _ := time.Parse(time.RFC3339, a.Start) // a simulation has no start
	y, _ := time.Parse(time.RFC3339, b.Start)
	return x.Compare(y)
}

// Namer gives processes unique names. Call Name for each process, oldest first.
type Namer map[string]int

// Name returns preferred or, if that is empty, PROGRAM-PID. It numbers a name that is taken, as the
// recorder does.
func (n Namer) Name(p trace.Process, preferred string) string {
	base := cmp.Or(preferred, cmp.Or(p.Program, "simulation")+"-"+strconv.Itoa(p.PID))
	name := base
	for n[name] > 0 {
		n[base]++
		name = base + "-" + strconv.Itoa(n[base])
	}
	n[name] = 1
	return name
}

// numbered reports whether the segment's file is named as the recorder names it.
func (s *Segment) numbered() bool {
	const digits = 6
	name := path.Base(s.File.Path)
	return len(name)-len(strings.TrimLeft(name, "0123456789")) >= digits && s.part == nil
}

// group fills set.Processes.
func (f *Finder) group(set *Set, found []*Segment) error {
	if slices.ContainsFunc(found, (*Segment).IsRecording) {
		for _, s := range found {
			if !s.isRecording {
				set.Notices = append(set.Notices, notice("stray", "file", s.File.Path))
			}
		}
		found = slices.DeleteFunc(slices.Clone(found), func(s *Segment) bool { return !s.isRecording })
	}
	type identity struct {
		trace.Process
		place string // tells apart traces without a start
	}
	byIdentity := map[identity]*Process{}
	for _, file := range found {
		parts := []*Segment{file}
		if f.SplitAbove > 0 && (file.Size > f.SplitAbove || len(found) > 1) && !file.numbered() {
			var err error
			if parts, err = f.split(file); err != nil {
				return err
			}
		}
		for _, s := range parts {
			id := identity{Process: s.Process.Identity()}
			if id.Start == "" && s.numbered() {
				id.place = path.Dir(s.File.Path)
			} else if id.Start == "" {
				id.place = s.File.Path
			}
			if byIdentity[id] == nil {
				byIdentity[id] = &Process{Process: s.Process}
				set.Processes = append(set.Processes, byIdentity[id])
			}
			byIdentity[id].Segments = append(byIdentity[id].Segments, s)
		}
	}
	if len(set.Processes) > trace.MaxProcesses {
		return ErrProcesses
	}
	for _, p := range set.Processes {
		if err := p.dropCopies(set); err != nil {
			return err
		}
	}
	slices.SortStableFunc(set.Processes, func(a, b *Process) int {
		return cmp.Or(Older(a.Process, b.Process), cmp.Compare(a.Segments[0].File.Path, b.Segments[0].File.Path))
	})
	nameProcesses(set.Processes)
	return nil
}

// ErrProcesses is returned for more than trace.MaxProcesses processes.
var ErrProcesses error = notice("processes", "max", strconv.Itoa(trace.MaxProcesses))

// dropCopies sorts the segments. It prefers the recorder's own files to an export, and the longest of
// several copies of a segment.
func (p *Process) dropCopies(set *Set) error {
	slices.SortStableFunc(p.Segments, func(a, b *Segment) int { return cmp.Compare(a.From, b.From) })
	hasOriginal := slices.ContainsFunc(p.Segments, (*Segment).numbered)
	var kept []*Segment
	for _, s := range p.Segments {
		last := len(kept) - 1
		switch {
		case hasOriginal && !s.numbered():
		case last < 0 || kept[last].From != s.From:
			kept = append(kept, s)
			continue
		default:
			before, err := kept[last].length()
			if err != nil {
				return err
			}
			now, err := s.length()
			if err != nil {
				return err
			}
			if now > before {
				s, kept[last] = kept[last], s
			}
		}
		if s.part == nil {
			set.Notices = append(set.Notices, notice("copy", "file", s.File.Path))
		}
	}
	p.Segments = kept
	return nil
}

// nameProcesses names each process after its folder, without the folders that contain all of them.
func nameProcesses(processes []*Process) {
	folders, common := make([]string, len(processes)), ""
	users := map[string]int{}
	for i, p := range processes {
		if first := p.Segments[0]; first.numbered() && strings.Contains(first.File.Path, "/") {
			folders[i] = path.Dir(first.File.Path)
			if users[folders[i]]++; len(users) == 1 {
				common, _ = path.Split(folders[i])
			}
			for !strings.HasPrefix(folders[i], common) {
				common, _ = path.Split(strings.TrimSuffix(common, "/"))
			}
		}
	}
	names := Namer{}
	for i, p := range processes {
		name := strings.TrimPrefix(folders[i], common)
		if users[folders[i]] != 1 || name == "." || name == ".." {
			name = ""
		}
		p.Name = names.Name(p.Process, name)
	}
}
