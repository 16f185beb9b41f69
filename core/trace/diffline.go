package trace

import "bytes"

const diffPrefix = `{"def":"diff","id":`

// scanDiff reads a diff definition and its newline from the start of p. A recording has one for every
// update, and encoding/json would dominate the time to open it. The length n is 0 unless the line is
// compact ASCII without escapes or unknown fields; the caller then falls back to encoding/json.
func scanDiff(p []byte) (id int64, d Diff, n int) {
	if !bytes.HasPrefix(p, []byte(diffPrefix)) {
		return 0, d, 0
	}
	end := bytes.IndexByte(p, '\n')
	if end < 0 || end > MaxLine {
		return 0, d, 0
	}
	i := len(diffPrefix)
	for ; p[i]-'0' <= 9 && id < 1<<31; i++ {
		if id = id*10 + int64(p[i]-'0'); id == 0 {
			break
		}
	}
	s := diffScanner{rest: string(p[i:end])} // the Diff's strings share this copy
	if s.take(`,"changes":[`) {
		for more := true; more; more = s.take(",") {
			d.Changes = append(d.Changes, s.change())
		}
		s.expect("]")
	} else {
		s.take(`,"changes":null`)
	}
	if s.take(`,"incomplete":`) {
		d.Incomplete = s.text()
	}
	if s.rest != "}" || id == 0 {
		return 0, Diff{}, 0
	}
	return id, d, end + 1
}

// diffScanner consumes a line. After a mismatch, nothing is left.
type diffScanner struct{ rest string }

func (s *diffScanner) take(prefix string) bool {
	ok := len(s.rest) >= len(prefix) && s.rest[:len(prefix)] == prefix
	if ok {
		s.rest = s.rest[len(prefix):]
	}
	return ok
}

func (s *diffScanner) expect(prefix string) {
	if !s.take(prefix) {
		s.rest = ""
	}
}

func (s *diffScanner) text() string {
	s.expect(`"`)
	rest := s.rest
	for i := 0; i < len(rest) && rest[i] >= ' ' && rest[i] <= '~' && rest[i] != '\\'; i++ {
		if rest[i] == '"' {
			s.rest = rest[i+1:]
			return rest[:i]
		}
	}
	s.rest = ""
	return ""
}

func (s *diffScanner) change() (c Change) {
	s.expect(`{"path":[`)
	path := make([]string, 0, 8)
	for more := true; more; more = s.take(",") {
		path = append(path, s.text())
	}
	c.Path = append(c.Path, path...)
	for s.expect("]"); s.take(","); {
		name := s.text()
		s.expect(":")
		switch value := s.text(); name {
		case "kind":
			c.Kind = value
		case "old":
			c.Old = value
		case "new":
			c.New = value
		case "manager":
			c.Manager = value
		case "oldHash":
			c.OldHash = value
		case "newHash":
			c.NewHash = value
		default:
			s.rest = ""
		}
	}
	s.expect("}")
	return c
}
