package segments

import (
	"slices"
	"strconv"
	"strings"
)

// Choice is what the viewer loads at once: a process, or a part of a large one.
type Choice struct {
	Name     string // has no slash
	Process  *Process
	Segments []*Segment
	Partial  bool // other choices hold other parts of the process
	Earlier  bool // it is not the newest part, so it cannot grow
}

// Choices lists the processes, newest first. The first choice of a process holds at least its last size
// bytes, and the earlier parts follow it as "NAME [2]", "NAME [1]".
func (s *Set) Choices(size int64) (list []Choice) {
	for _, p := range s.Processes {
		name := strings.ReplaceAll(p.Name, "/", ":")
		newest := len(p.Segments)
		for held := int64(0); newest > 0 && held < size; newest-- {
			held += p.Segments[newest-1].Size
		}
		// Parts are counted from the start, so that they keep their names while the recording grows.
		for start, number := 0, 1; start < newest; number++ {
			end := start
			for held := int64(0); end < newest && held < size; end++ {
				held += p.Segments[end].Size
			}
			list = append(list, Choice{name + " [" + strconv.Itoa(number) + "]", p, p.Segments[start:end], true, true})
			start = end
		}
		list = append(list, Choice{name, p, p.Segments[newest:], newest > 0, false})
	}
	slices.Reverse(list)
	return list
}

// All returns a choice with the last size bytes of the recording: the newest processes that fit, oldest
// first. It has no Process, and counts as complete.
func (s *Set) All(name string, size int64) Choice {
	all := Choice{Name: name, Earlier: true}
	for _, p := range slices.Backward(s.Processes) {
		for _, segment := range slices.Backward(p.Segments) {
			if all.Partial = size <= 0; !all.Partial {
				all.Segments, size = append(all.Segments, segment), size-segment.Size
			}
		}
	}
	slices.Reverse(all.Segments)
	return all
}

// Choose returns the choice with a name, or else the first. The list must not be empty.
func Choose(list []Choice, name string) (c Choice, found bool) {
	i := slices.IndexFunc(list, func(c Choice) bool { return c.Name == name })
	return list[max(i, 0)], i >= 0
}
