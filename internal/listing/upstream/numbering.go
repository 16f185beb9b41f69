package upstream

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// renumbering maps the lines of a version that an earlier release listed to those of the listed version.
type renumbering struct {
	module   string // path
	from, to string // versions
	files    []movedFile
}

// movedFile has the moves of a file's listed functions. The lines of any other file have not moved.
type movedFile struct {
	name  string
	moves []move
}

// move says that the lines from first to last now start at the line to. A negative to says that they were removed,
// and that the line -to is the nearest one that runs in their place.
type move struct{ first, last, to int16 }

// renumberings needs an entry for each version that is no longer listed, the oldest first. Users' files and links
// depend on that order: a line number without a version means the oldest version whose function has that line.
var renumberings = []renumbering{
	{"sigs.k8s.io/controller-runtime", "v0.25.2", "v0.25.3", nil},
	{"k8s.io/client-go", "v0.37.2", "v0.38.0", []movedFile{
		{"informers/factory.go", []move{{167, 262, 177}, {263, 266, 276}}},
		{"tools/cache/controller.go", []move{{238, 263, 238}, {823, 881, 827}, {892, 915, 903}, {916, 916, -930},
			{917, 918, 932}, {919, 920, 939}, {921, 921, -941}, {922, 941, 946}, {942, 1016, 967}}},
		{"tools/cache/delta_fifo.go", []move{{317, 747, 318}}},
		{"tools/cache/reflector.go", []move{{423, 476, 425}, {477, 482, -479}, {483, 495, 479}, {496, 536, 495}, {561, 1095, 562}}},
		{"tools/cache/shared_informer.go", []move{{959, 968, 1015}, {999, 1521, 1057}}},
		{"tools/cache/the_real_fifo.go", []move{{245, 501, 245}, {502, 502, -502}, {503, 508, 502}, {509, 509, -508},
			{510, 522, 508}, {523, 537, -521}, {538, 787, 521}}},
		{"tools/cache/thread_safe_store.go", []move{{105, 275, 106}, {276, 283, 283}, {284, 286, 294}, {287, 303, 295}, {309, 518, 313}}},
		{"util/workqueue/default_rate_limiters.go", []move{{68, 149, 68}, {181, 259, 182}}},
		{"util/workqueue/delaying_queue.go", []move{{240, 246, 254}, {249, 369, 280}}},
		{"util/workqueue/queue.go", []move{{227, 272, 246}, {273, 302, 293}, {307, 319, 350}, {327, 342, 372}}},
		{"util/workqueue/rate_limiting_queue.go", []move{{137, 147, 157}}},
	}},
}

// unmoved maps each line of a file to itself.
var unmoved = []move{{1, 1<<15 - 1, 1}}

// versions returns the versions whose line numbers are known, the oldest first.
func (f *Func) versions() (all []string) {
	listed := f.Module()
	for _, r := range renumberings {
		if r.module == listed.Path && r.to == listed.Version {
			all = append(all, r.from)
		}
	}
	return append(all, listed.Version)
}

// moves returns where the lines of the function's file in a known version are now.
func (f *Func) moves(version string) []move {
	for _, r := range renumberings {
		for _, file := range r.files {
			if r.from == version && file.name == f.File {
				return file.moves
			}
		}
	}
	return unmoved
}

// Line is a line of a listed function.
type Line struct {
	Func   *Func
	Number int
	// Removed names the cited line, as in "533@v0.37.2", if it no longer exists and this line runs in its place.
	Removed string
}

// LineIn returns the number that a listed line has in a known version, or 0 if the line is newer.
func (f *Func) LineIn(version string, line int) int {
	for _, m := range f.moves(version) {
		old := line - int(m.to-m.first)
		if m.to > 0 && int(m.first) <= old && old <= int(m.last) {
			return old
		}
	}
	return 0
}

// Cite returns the lasting name of a listed line, for a file or a link. It uses the oldest version that has the
// line, and leaves out that version if the number means the line without it.
func (f *Func) Cite(line int) (cited string) {
	for _, version := range slices.Backward(f.versions()) {
		if old := f.LineIn(version, line); old > 0 {
			cited = strconv.Itoa(old) + "@" + version
		}
	}
	bare, _, _ := strings.Cut(cited, "@")
	if found, _ := Locate([]*Func{f}, bare); found == (Line{f, line, ""}) {
		return bare
	}
	return cited
}

// Locate finds a cited line, such as 245 or 245@v0.37.2, in one of some functions.
func Locate(funcs []*Func, cited string) (Line, error) {
	number, named, _ := strings.Cut(cited, "@")
	line, err := strconv.Atoi(number)
	if err != nil || len(funcs) == 0 {
		return Line{}, errors.New("expected a function and a line, such as Typed.Add:245")
	}
	var best Line
	oldest := len(renumberings) + 1
	for _, f := range funcs {
		for age, version := range f.versions() {
			found := f.successor(version, line)
			isMeant := named == "" || named == version
			if isMeant && found.Func != nil && age < oldest {
				best, oldest = found, age
			}
		}
	}
	if best.Func != nil {
		return best, nil
	}
	distance := func(f *Func) int { return max(f.First-line, line-f.Last) }
	nearest := slices.MinFunc(funcs, func(a, b *Func) int { return distance(a) - distance(b) })
	return best, nearest.missing(number, named)
}

// successor returns what has become of a line of a known version, or the zero Line if the function lacked that line.
func (f *Func) successor(version string, line int) Line {
	for _, m := range f.moves(version) {
		found := Line{f, line + int(m.to-m.first), ""}
		if m.to < 0 {
			found = Line{f, int(-m.to), strconv.Itoa(line) + "@" + version}
		}
		isMoved := int(m.first) <= line && line <= int(m.last)
		if isMoved && f.First <= found.Number && found.Number <= f.Last {
			return found
		}
	}
	return Line{}
}

// missing explains why the function lacks a line. version is "" if the line names none.
func (f *Func) missing(line, version string) error {
	listed := f.Module()
	advice := fmt.Sprintf("its lines are %d to %d of %s in %s, as in %s:%d@%s", f.First, f.Last, f.File, listed, f.Name, f.First, listed.Version)
	if version != "" && !slices.Contains(f.versions(), version) {
		return fmt.Errorf("the line numbers of %q are unknown: %s", version, advice)
	}
	return fmt.Errorf("%s has no line %s: %s", f.Name, line, advice)
}
