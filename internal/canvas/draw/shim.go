package draw

import (
	"math"
	"strings"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/text/linebreak"
)

// Everything in this file goes when its last caller has gone.

// Fit makes runs at most width px wide: first up to 12 % smaller, then by shortening the
// longest run in its middle. It makes no text smaller than MinText.
func (c *Canvas) Fit(runs []Run, size, width float64) ([]Run, float64) {
	runs, size = c.raised(runs, size)
	return fit(runs, size, width, c.MinText)
}

// Fitted is words that stay within width px.
func (c *Canvas) Fitted(x, y, size, width float64, anchor Anchor, fill Ink, runs ...Run) *Shape {
	runs, size = c.Fit(runs, size, width)
	return c.Words(x, y, size, anchor, fill, runs...)
}

// Ellipsis shortens s in its middle so that it is at most width px wide; a name keeps both
// its beginning and its end, which is where generated names differ.
func Ellipsis(s string, width, size float64, bold, mono bool) string {
	if TextWidth(s, size, bold, mono) <= width {
		return s
	}
	r := []rune(s)
	for keep := len(r) - 1; keep > 1; keep-- {
		head := (keep + 1) / 2
		cut := string(r[:head]) + "…" + string(r[len(r)-(keep-head):])
		if TextWidth(cut, size, bold, mono) <= width {
			return cut
		}
	}
	return "…"
}

// shorten is Ellipsis for a piece of a sentence: it cuts its longest word, which is a name, and
// of a call what is in its brackets, so that the frame around it stays.
func shorten(s string, width, size float64, bold, mono bool) string {
	word := ""
	for _, w := range strings.Fields(s) {
		if len(w) > len(word) {
			word = w
		}
	}
	if isProse(s) && !mono && !bold {
		return Leading(s, width, size)
	}
	name := word
	if i := strings.IndexByte(word, '('); i > 0 && strings.HasSuffix(word, ")") {
		name = word[i+1 : len(word)-1]
	}
	room := width - (TextWidth(s, size, bold, mono) - TextWidth(name, size, bold, mono))
	short := Ellipsis(name, room, size, bold, mono)
	if framed := strings.Replace(s, name, short, 1); name != s && len(name) > 3 &&
		(short != "…" || name != word && TextWidth(framed, size, bold, mono) <= width) {
		return framed
	}
	return Ellipsis(s, width, size, bold, mono)
}

// isProse reports whether s is several words without a name or a number among them.
func isProse(s string) bool {
	return len(strings.Fields(s)) > 1 && strings.Trim(s, " ,:abcdefghijklmnopqrstuvwxyz") == ""
}

// Leading is as many whole words of s as fit into width, an ellipsis after them when some
// are left out; "" when not even the first fits. A Chinese character is a word.
func Leading(s string, width, size float64) string {
	for head, end := s, ""; ; end = "…" {
		if TextWidth(head+end, size, false, false) <= width {
			return head + end
		}
		last, n := utf8.DecodeLastRuneInString(head)
		at := len(head) - n
		if !linebreak.IsWide(last) {
			at = strings.LastIndexByte(head, ' ')
		}
		if at <= 0 {
			return ""
		}
		head = strings.TrimRight(head[:at], " ,;:，；、")
	}
}

// fit is Canvas.Fit with a smallest size for every run.
func fit(runs []Run, size, width, smallest float64) ([]Run, float64) {
	w := Width(runs, size)
	if w <= width || width <= 0 {
		return runs, size
	}
	runs = append([]Run(nil), runs...)
	k := math.Max(0.88, width/w)
	if floor := max(12, smallest); size*k < floor {
		k = math.Min(1, floor/size)
	}
	size *= k
	for i := range runs {
		if runs[i].Size != 0 {
			runs[i].Size = max(runs[i].Size*k, smallest)
		}
	}
	for over := Width(runs, size) - width; over > 0.01; over = Width(runs, size) - width {
		long, most := -1, 0.0
		for i, r := range runs {
			if rw := Width(runs[i:i+1], size); rw > most && len([]rune(strings.TrimSpace(r.Text))) > 1 {
				long, most = i, rw
			}
		}
		if long < 0 {
			break
		}
		r := &runs[long]
		z := r.Size
		if z == 0 {
			z = size
		}
		short := shorten(r.Text, most-over, z, r.Bold, r.Mono)
		if short == r.Text {
			break
		}
		r.Text = short
	}
	return runs, size
}
