package flow

import (
	"path"
	"slices"
	"sort"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// Names shortens names so that two different names never look the same. The zero value is ready to use.
type Names struct {
	owners map[string]string // the name that each short form stands for
}

// Fit returns the text of a run, shortened in the middle if it is wider than room.
func (n *Names) Fit(run draw.Run, size, room float64) string {
	name := strings.TrimRight(run.Text, " ")
	fits := func(s string) bool { return draw.TextWidth(s, size, run.Bold, run.Mono) <= room }
	if fits(name) {
		return name
	}
	letters := []rune(name)
	longest := func(form func(keep int) string) string {
		tooLong := sort.Search(len(letters), func(keep int) bool { return !fits(form(keep)) })
		return form(max(0, tooLong-1))
	}
	short := longest(func(keep int) string { return abbreviate(letters, keep) })
	if other, taken := n.takenFrom(name, short); taken {
		short = longest(func(keep int) string { return difference(letters, []rune(other), keep) })
	}
	for number := 2; ; number++ {
		if _, taken := n.takenFrom(name, short); !taken {
			break
		}
		short = longest(func(keep int) string { return bothEnds(letters, keep) + "#" + strconv.Itoa(number) })
	}
	if n.owners == nil {
		n.owners = map[string]string{}
	}
	n.owners[short] = name
	return short
}

// takenFrom returns the other name that already has a short form.
func (n *Names) takenFrom(name, short string) (other string, taken bool) {
	other, taken = n.owners[short]
	return other, taken && other != name
}

// abbreviate keeps some letters of a name. An image loses its registry before its own name and tag.
func abbreviate(name []rune, keep int) string {
	image := []rune("/" + path.Base(string(name)))
	isImage := slices.Contains(name, '/') && slices.Contains(image, ':')
	switch {
	case !isImage:
		return bothEnds(name, keep)
	case keep < len(image):
		return "…" + bothEnds(image, keep)
	}
	return string(name[:keep-len(image)]) + "…" + string(image)
}

// bothEnds keeps the start of a name, which names the workload, and its end, which identifies the replica.
func bothEnds(name []rune, keep int) string {
	const suffix = 5 // the length of a generated suffix
	tail := max(keep/3, min(suffix, keep-1))
	return string(name[:keep-tail]) + "…" + string(name[len(name)-tail:])
}

// difference keeps the start of a name, and the place where it first differs from another.
func difference(name, other []rune, keep int) string {
	same := 0
	for same < min(len(name), len(other)) && name[same] == other[same] {
		same++
	}
	head := min(keep/2, same)
	end := min(len(name), same+keep-head)
	short := string(name[:head]) + "…" + string(name[same:end])
	if end < len(name) {
		short += "…"
	}
	return short
}
