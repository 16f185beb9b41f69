package scene

import "strings"

// Apart shortens a name so that it can be told from the others: what it shares with the one most
// like it goes, but for its first letters, and what is left ends where there is no more room.
func Apart(name string, others []string, fits func(string) bool) string {
	if fits(name) {
		return name
	}
	r, same := []rune(name), 0
	for _, o := range others {
		n, other := 0, []rune(o)
		for n < len(r) && n < len(other) && r[n] == other[n] {
			n++
		}
		if o != name {
			same = max(same, n)
		}
	}
	from := same
	for from > 0 && !strings.ContainsRune("-./_:", r[from-1]) {
		from-- // whole words of it
	}
	for head := min(from-1, 64); head > 2; head-- { // spare room goes to the start of the name
		if s := string(r[:head]) + "…" + string(r[from:]); fits(s) {
			return s
		}
	}
	for _, at := range []int{from, same} {
		for head := min(2, at); head > 0; head-- {
			for end := len(r); end > same; end-- { // as much as there is room for, with what differs
				s := string(r[:head]) + "…" + string(r[at:end])
				if at <= head {
					s = string(r[:end])
				}
				if end < len(r) {
					s += "…"
				}
				if fits(s) {
					return s
				}
			}
		}
	}
	for end := len(r) - 1; end > 0; end-- {
		if s := string(r[:end]) + "…"; fits(s) {
			return s
		}
	}
	return "…"
}
