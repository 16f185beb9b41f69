package upstream

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// bareVersions has, by module path, the version that a line number means if it names none. Users' files and links
// depend on these values, so they never change.
var bareVersions = map[string]string{ClientGo.Path: "v0.37.2", ControllerRuntime.Path: "v0.25.2"}

// renumbering maps the lines of a version that an earlier release listed to those of the listed version.
type renumbering struct {
	module   string            // path
	from, to string            // versions
	moves    map[string][]move // by the current name of a function; any other line no longer exists
}

// move says that the lines from first to last now start at the line to.
type move struct{ first, last, to int }

// renumberings needs an entry for each version that is no longer listed.
var renumberings []renumbering

// moves returns where the lines of a version are now, and whether that version is known.
func (f *Func) moves(version string) ([]move, bool) {
	listed := f.Module()
	if version == listed.Version {
		return []move{{f.First, f.Last, f.First}}, true
	}
	for _, r := range renumberings {
		if r.module == listed.Path && r.from == version && r.to == listed.Version {
			return r.moves[f.Name], true
		}
	}
	return nil, false
}

// Cite returns the lasting name of a listed line, for a file or a link. It is a bare number if the line has one.
func (f *Func) Cite(line int) string {
	moves, _ := f.moves(bareVersions[f.Module().Path])
	for _, m := range moves {
		if old := line - m.to + m.first; m.first <= old && old <= m.last {
			return strconv.Itoa(old)
		}
	}
	return strconv.Itoa(line) + "@" + f.Module().Version
}

// Locate finds a cited line, such as 245 or 245@v0.37.2, in one of some functions, and returns its listed number.
func Locate(funcs []*Func, cited string) (*Func, int, error) {
	number, named, _ := strings.Cut(cited, "@")
	line, err := strconv.Atoi(number)
	if err != nil || len(funcs) == 0 {
		return nil, 0, errors.New("expected a function and a line, such as Typed.Add:245")
	}
	versionOf := func(f *Func) string { return cmp.Or(named, bareVersions[f.Module().Path]) }
	for _, f := range funcs {
		moves, _ := f.moves(versionOf(f))
		for _, m := range moves {
			if m.first <= line && line <= m.last {
				return f, line - m.first + m.to, nil
			}
		}
	}
	distance := func(f *Func) int { return max(f.First-line, line-f.Last) }
	nearest := slices.MinFunc(funcs, func(a, b *Func) int { return distance(a) - distance(b) })
	return nil, 0, nearest.missing(line, versionOf(nearest))
}

// missing explains why the function lacks a line of a version.
func (f *Func) missing(line int, version string) error {
	listed := f.Module()
	advice := fmt.Sprintf("use those of %s, as in %s:%d@%s", listed, f.Name, f.First, listed.Version)
	if _, known := f.moves(version); !known {
		return fmt.Errorf("the line numbers of %q are unknown: %s", version, advice)
	}
	if version != listed.Version {
		return fmt.Errorf("line %d of %s no longer exists in %s: %s", line, version, f.Name, advice)
	}
	return fmt.Errorf("%s has no line %d: its lines are %d to %d of %s in %s", f.Name, line, f.First, f.Last, f.File, listed)
}
