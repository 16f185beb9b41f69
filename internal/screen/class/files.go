package class

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// A link is too short for the presenter's own scenario. The presenter sends the scenario to the server, the link has
// its digest, and attendees get it once. After the digest, the link can name a question. The server then seals the
// scenario there, and attendees get only that copy, under its own digest.

const (
	// filesParam precedes the digests in a link, before its state.
	filesParam = "&files="
	// FileWhat is the prefix of a request for a scenario. Its digest follows.
	FileWhat = "class-file."
	// fileTimer repeats a download that has failed.
	fileTimer = "class-file"
	fileRetry = 3 * time.Second
	// maxShelf limits the scenarios that an attendee keeps. A quiz needs one for each question.
	maxShelf = 4 * quiz.MaxQuestions
)

// ownFile is a scenario of the presenter.
type ownFile struct {
	plan.File                   // as its author has it
	public    plan.File         // as attendees get it
	digest    string            // of public
	lesson    *scenarios.Lesson // nil until a quiz needs it
}

// shelf has the scenarios that were used last, newest last.
type shelf struct {
	files     []*ownFile
	requested []string // the digests that are being downloaded
	awaited   *Follow  // what the attendee opens when they have arrived
	sent      []string // the digests that the presenter has sent last on this connection
}

// put returns the shelf's entry for a file of the presenter. Comparing texts that share their memory is quick, and
// hashing is not.
func (s *shelf) put(f plan.File) *ownFile {
	i := slices.IndexFunc(s.files, func(held *ownFile) bool { return held.File == f })
	if i >= 0 {
		return s.find(s.files[i].digest)
	}
	return s.add(f, f.WithoutComments())
}

func (s *shelf) add(f, public plan.File) *ownFile {
	s.files = append(s.files[max(0, len(s.files)+1-maxShelf):], &ownFile{File: f, public: public, digest: public.Digest()})
	return s.files[len(s.files)-1]
}

// find returns the scenario with a digest, or nil.
func (s *shelf) find(digest string) *ownFile {
	i := slices.IndexFunc(s.files, func(f *ownFile) bool { return f.digest == digest })
	if i < 0 {
		return nil
	}
	f := s.files[i]
	s.files = append(slices.Delete(s.files, i, i+1), f)
	return f
}

func digestsIn(link string) (digests []string) {
	place, _ := splitState(link)
	_, list, _ := strings.Cut(place, filesParam)
	for _, name := range strings.FieldsFunc(list, func(r rune) bool { return r == '.' }) {
		digest, _, _ := strings.Cut(name, "-")
		digests = append(digests, digest)
	}
	return digests
}

// ownScenario returns the scenario on the stage, unless it is built in, or has a URL and nothing to seal.
func (mb *Member) ownScenario() (f plan.File, ok bool) {
	switch {
	case !mb.Playing() || mb.Hash.Src != "" && !mb.hasQuestions():
		return plan.File{}, false
	case mb.Shows(mb.Editor):
		text, prose := mb.Editor.ShownScenario()
		return plan.File{Name: "scenario.iq", Text: text, Prose: prose}, text != ""
	case mb.Hash.File:
		return mb.Files.Held()
	}
	return plan.File{}, false
}

func (mb *Member) hasQuestions() bool {
	l := mb.LessonShown()
	return l != nil && quiz.Questions(l) != nil
}

// sharedFiles returns the digests of the scenarios that attendees need for the screen, with their seals.
func (mb *Member) sharedFiles() (names []string) {
	if f, ok := mb.ownScenario(); ok {
		name := mb.shelf.put(f).digest
		if q, ok := mb.nextQuestion(); ok {
			name = sealedAt(name, q, scenarios.SealRest)
		}
		return []string{name}
	}
	if !mb.Shows(mb.Quiz) {
		return nil
	}
	m := &mb.Quiz.Model
	for i, q := range m.Questions {
		seal := scenarios.SealLater
		if i < len(m.Picked) {
			seal = scenarios.SealAnswered
		} else if i == m.At {
			seal = scenarios.SealOpen
		}
		if f, ok := mb.fileOf(q); ok {
			names = append(names, sealedAt(f.digest, q, seal))
		}
	}
	return names
}

func sealedAt(digest string, q quiz.Question, seal scenarios.Seal) string {
	return digest + "-" + strconv.Itoa(q.Step) + string(seal)
}

// nextQuestion returns the first question whose answer the stage has not reached. An exercise asks none.
func (mb *Member) nextQuestion() (q quiz.Question, ok bool) {
	l, step := mb.lessonOnStage()
	if l == nil || l.Exercise() != nil {
		return q, false
	}
	if s := mb.Head().Session; s != nil { // attendees replay every branch of a what-if
		for _, b := range s.Branches()[1:] {
			if b.Parent == 0 {
				step = max(step, b.Step)
			}
		}
	}
	for _, q := range quiz.Questions(l) {
		if q.Step > step {
			return q, true
		}
	}
	return q, false
}

func (mb *Member) fileOf(q quiz.Question) (*ownFile, bool) {
	if f, ok := mb.Course.FileOf(q); ok {
		return mb.shelf.put(f), true
	}
	i := slices.IndexFunc(mb.shelf.files, func(f *ownFile) bool { return f.lesson == q.Lesson })
	if i < 0 {
		return nil, false
	}
	return mb.shelf.files[i], true
}

// sendFiles sends the scenarios of a link, before the link itself.
func (mb *Member) sendFiles(link string) {
	digests := digestsIn(link)
	for _, digest := range digests {
		if slices.Contains(mb.shelf.sent, digest) {
			continue
		}
		mb.shelf.sent = append(mb.shelf.sent, digest) // a quiz can name it twice
		f := mb.shelf.find(digest)
		mb.carry(mb.Model.send(map[string]any{"type": "file", "digest": digest, "data": f.public}))
		mb.keepFile(f.File)
	}
	if len(digests) > 0 {
		mb.shelf.sent = digests
	}
}

// shelve takes the scenarios that have come with a frame.
func (mb *Member) shelve(files []plan.File) {
	if mb.Model.Leads { // the presenter's own copy has the comments
		mb.restoreFile()
	}
	for _, f := range files {
		if mb.shelf.find(f.Digest()) == nil {
			mb.shelf.add(f, f)
		}
	}
}

// awaitFiles reports whether a link needs scenarios that must be downloaded first. It then opens when they have arrived.
func (mb *Member) awaitFiles(to Follow) bool {
	s := &mb.shelf
	s.awaited = nil
	for _, digest := range digestsIn(to.Link) {
		if s.find(digest) != nil {
			continue
		}
		s.awaited = &to
		if !slices.Contains(s.requested, digest) {
			s.requested = append(s.requested, digest)
			mb.Emit(effect.Get{What: FileWhat + digest, URL: URL + "/files/" + digest})
		}
	}
	return s.awaited != nil
}

// GotFile takes the response to the request for a scenario.
func (mb *Member) GotFile(digest string, m effect.Got) {
	s := &mb.shelf
	s.requested = slices.DeleteFunc(s.requested, func(d string) bool { return d == digest })
	var f plan.File
	isWhole := json.Unmarshal(m.Body, &f) == nil && f.Digest() == digest
	if isWhole && s.find(digest) == nil {
		s.add(f, f)
	}
	if mb.Model == nil || s.awaited == nil || !mb.Model.Follows {
		return
	}
	if !isWhole {
		mb.Say(tell.Message("class.noFile"), true)
		mb.StartTimer(fileTimer, fileRetry, mb.openAwaited)
		return
	}
	mb.openAwaited()
}

func (mb *Member) openAwaited() {
	if to := mb.shelf.awaited; to != nil && mb.IsActive() && mb.Model.Follows {
		mb.follow(*to)
	}
}

// SharedLessons implements [quiz.Class].
func (mb *Member) SharedLessons() (lessons []*scenarios.Lesson) {
	if mb.Model == nil {
		return nil
	}
	for _, digest := range digestsIn(mb.Model.View.Link) {
		f := mb.shelf.find(digest)
		if f != nil && f.lesson == nil {
			f.lesson, _ = f.Parse() // the presenter has parsed it
		}
		if f != nil && f.lesson != nil {
			lessons = append(lessons, f.lesson)
		}
	}
	return lessons
}
