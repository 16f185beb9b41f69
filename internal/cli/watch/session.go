package watch

import (
	"fmt"
	"io"
	"time"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/outfile"
	"github.com/informerscope/informerscope/internal/cli/terminal"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changefeed"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

// logEvery is how often progress is printed if the output is not a terminal.
const logEvery = 10 * time.Second

// session takes the entries of a running watch and shows its progress. Only add and summary may be called
// concurrently.
type session struct {
	name    string
	feed    *changefeed.Feed
	output  *output // guarded by feed
	words   changes.Words
	scanner *scanner // can be nil

	stderr   io.Writer
	terminal bool
	shown    bool // the terminal's last line is a progress line
	logged   time.Time
	said     map[string]bool         // the IDs of warnings
	noticed  map[changes.Notice]bool // the current notices, one for each subject
}

func newSession(stderr io.Writer, name, lang string) *session {
	_, isTerminal := cli.Terminal(stderr)
	return &session{name: name, feed: changefeed.Live(0), words: changes.Words{Lang: lang}, stderr: stderr, terminal: isTerminal, logged: time.Now(), said: map[string]bool{}}
}

func (s *session) add(e watchfile.Entry) {
	s.feed.Do(func(t *changes.Tracker) {
		e.Apply(t)
		s.output.add(e)
	})
}

func (s *session) summary(object int) changes.Summary {
	summary := s.feed.Summary(object)
	summary.Origin.Name = s.name
	return summary
}

func (s *session) starting(done, total int) {
	s.progress(fmt.Sprintf("starting watches: %d of %d", done, total))
}

func (s *session) begin() {
	s.feed.Do(func(*changes.Tracker) { s.output.begin() })
	if o := s.output; o != nil && o.file.Path() != o.name {
		s.say("saving to %s, which becomes %s when the watch ends", o.file.Path(), o.name)
	}
}

func (s *session) closeOutput() error {
	if s.output == nil {
		return nil
	}
	return s.output.close()
}

// saySaved says how to open the file that -o names.
func (s *session) saySaved() {
	switch o := s.output; {
	case o == nil || !o.begun:
	case outfile.IsHTML(o.name):
		s.say("saved the watch to %s; open it in a browser", o.name)
	default:
		s.say("saved the watch to %s; to view it, run: %s", o.name, report.Command("open", o.name))
	}
}

// tick saves the latest events, and prints new notices and warnings.
func (s *session) tick() {
	var failed error
	s.feed.Do(func(*changes.Tracker) {
		if s.output.flush(); s.output != nil {
			failed = s.output.err
		}
	})
	if failed != nil {
		s.sayOnce("output", "stopped saving: "+failed.Error())
	}
	summary := s.feed.Summary(0)
	s.sayNotices(summary.Notices)
	for _, f := range summary.Findings {
		if f.Severity == evidence.Warning {
			s.sayOnce(f.ID(), "["+f.Kind+"] "+s.words.Explain(f, summary.Start).Headline)
		}
	}
	s.progress(explain.Join(time.Since(summary.Start).Round(time.Second).String(), s.words.Totals(&summary), s.scanner.progress()))
}

// sayNotices prints what is new in the notices.
func (s *session) sayNotices(notices []changes.Notice) {
	current := map[changes.Notice]bool{}
	for _, n := range notices {
		if n.Reason == changes.ScanPending || n.Reason == changes.ScanSkipped { // only the report says so
			continue
		}
		var fresh []string
		for _, subject := range n.Subjects() {
			single := n.WithSubjects([]string{subject})
			current[single] = true
			if !s.noticed[single] {
				fresh = append(fresh, subject)
			}
		}
		if len(fresh) > 0 {
			s.say("%s", s.words.Notice(n.WithSubjects(fresh)))
		}
	}
	s.noticed = current
}

func (s *session) sayOnce(key, line string) {
	if !s.said[key] {
		s.said[key] = true
		s.say("%s", line)
	}
}

func (s *session) say(format string, args ...any) {
	s.clearProgress()
	terminal.Say(s.stderr, "informerscope: "+fmt.Sprintf(format, args...))
}

func (s *session) progress(line string) {
	if s.terminal {
		if width := terminal.Width(s.stderr); width > 0 {
			line = cli.Wrap(line, width-1)[0] // a second row could not be erased
		}
		fmt.Fprint(s.stderr, "\r\x1b[K"+line)
		s.shown = true
	} else if time.Since(s.logged) >= logEvery {
		s.say("%s", line)
		s.logged = time.Now()
	}
}

func (s *session) clearProgress() {
	if s.shown {
		fmt.Fprint(s.stderr, "\r\x1b[K")
		s.shown = false
	}
}
