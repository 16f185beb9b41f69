package room

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/scenarios"
)

// This file has the presenter's own scenarios. A link names them in its parameter files, each by its digest. A digest
// such as "…-3r" also has the step of a question and a [scenarios.Seal]. Attendees then get a sealed copy under its own
// digest, and learn neither the original nor its digest, with which they could test a guess.

const (
	// maxFileBytes limits the scenarios of a shelf together. The oldest makes room.
	maxFileBytes = 2 * MaxUpload
	maxFiles     = 256
	// maxAttached limits the scenarios in an attendee's view, in bytes. Larger ones are downloaded.
	maxAttached = 32 << 10
)

var (
	digestForm = regexp.MustCompile(`^[0-9a-f]{32}$`)
	filesForm  = regexp.MustCompile(`(?:^|&)files=([^&]*)`)
	sealForm   = regexp.MustCompile(`^([0-9]+)([a-z])$`)
)

type file struct {
	digest string
	data   []byte
	source string // of a copy: how the presenter's link names it
}

// shelf holds scenarios, oldest first.
type shelf []file

func (s *shelf) add(f file) {
	*s = slices.DeleteFunc(*s, func(held file) bool { return held.digest == f.digest && held.source == f.source })
	*s = append(*s, f)
	total := 0
	for _, f := range *s {
		total += len(f.data)
	}
	for total > maxFileBytes || len(*s) > maxFiles {
		total -= len((*s)[0].data)
		*s = slices.Delete(*s, 0, 1)
	}
}

func (s shelf) data(digest string) []byte {
	if i := slices.IndexFunc(s, func(f file) bool { return same(f.digest, digest) }); i >= 0 {
		return s[i].data
	}
	return nil
}

// files has the scenarios of a room.
type files struct {
	sent   shelf // by the presenter, and only for the presenter
	copies shelf // that attendees have been shown

	digests  string   // in the attendees' link
	attached [][]byte // their scenarios, unless they exceed maxAttached
	areDue   bool     // the presenter's connection has not had the scenarios of its link
}

// filesIn returns the value of a link's parameter files, and its position.
func filesIn(link string) (list string, start, end int) {
	at := filesForm.FindStringSubmatchIndex(link)
	if at == nil {
		return "", 0, 0
	}
	return link[at[2]:at[3]], at[2], at[3]
}

// publish makes the copies that the presenter's link names, and returns the attendees' link.
func (fs *files) publish(link string) string {
	list, start, end := filesIn(link)
	var digests []string
	size := 0
	fs.attached = nil
	for source := range strings.FieldsFuncSeq(list, func(r rune) bool { return r == '.' }) {
		f := fs.copyOf(source)
		digests = append(digests, f.digest)
		if size += len(f.data); f.data != nil && size <= maxAttached {
			fs.attached = append(fs.attached, f.data)
		}
	}
	fs.digests = strings.Join(digests, ".")
	return link[:start] + fs.digests + link[end:]
}

// copyOf returns what attendees get of a scenario. If it is missing or cannot be sealed, they get nothing.
func (fs *files) copyOf(source string) file {
	digest, seal, isSealed := strings.Cut(source, "-")
	f := file{digest, fs.sent.data(digest), source}
	if i := slices.IndexFunc(fs.copies, func(f file) bool { return f.source == source }); i >= 0 {
		f = fs.copies[i]
	} else if isSealed {
		f.digest, f.data = sealed(f.data, seal)
	}
	if f.data != nil {
		fs.copies.add(f)
	}
	return f
}

// sealed returns the digest and the JSON of a sealed copy. The JSON is nil if there is no such copy.
func sealed(data []byte, seal string) (digest string, out []byte) {
	var f struct {
		Name  string `json:"name"`
		Text  string `json:"text"`
		Prose string `json:"prose,omitempty"`
	}
	none := scenarios.Digest("", "", "")
	parts := sealForm.FindStringSubmatch(seal)
	if parts == nil || json.Unmarshal(data, &f) != nil {
		return none, nil
	}
	l, err := scenarios.Parse(f.Name, f.Text)
	if err != nil {
		return none, nil
	}
	_ = l.Translate(f.Name, scenarios.Languages[1], f.Prose) // a broken translation leaves the English
	step, _ := strconv.Atoi(parts[1])                        // Sealed refuses one that is out of range
	if f.Text, f.Prose, err = l.Sealed(step, scenarios.Seal(parts[2])); err != nil {
		return none, nil
	}
	out, _ = json.Marshal(f) // of strings
	return scenarios.Digest(f.Name, f.Text, f.Prose), out
}

// forAttendee adds small scenarios to the first frame that names them, which saves each attendee a request.
func (fs *files) forAttendee(p *person, frame []byte) []byte {
	if p.files == fs.digests {
		return frame
	}
	p.files = fs.digests
	return withFiles(frame, fs.attached)
}

// forPresenter adds the originals to the presenter's first frame, because the presenter may be in another browser.
func (fs *files) forPresenter(link string, frame []byte) []byte {
	if !fs.areDue {
		return frame
	}
	fs.areDue = false
	list, _, _ := filesIn(link)
	var originals [][]byte
	for _, f := range fs.sent {
		if strings.Contains(list, f.digest) {
			originals = append(originals, f.data)
		}
	}
	return withFiles(frame, originals)
}

func withFiles(frame []byte, all [][]byte) []byte {
	if len(all) == 0 {
		return frame
	}
	return slices.Concat(frame[:len(frame)-1], []byte(`,"files":[`), bytes.Join(all, []byte(",")), []byte("]}"))
}

// File returns the JSON of a scenario as attendees have been shown it, or nil. Only a link of the class has its digest.
func (r *Room) File(digest string) []byte { return r.files.copies.data(digest) }

// File is [Room.File].
func (c *Class) File(digest string) []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.room.File(digest)
}
