package graphtab

import (
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/figure/clipfile"
	"github.com/informerscope/informerscope/internal/text"
)

// SaveClip is the action of the buttons that save a clip. Its value is the format, for StartClip.
const SaveClip = "clip-save"

// clipDialog is the state of "Save as a clip".
type clipDialog struct {
	isOpen                 bool
	from, to               string // as typed
	anonymises, noSentence bool

	job     *clipfile.Job                 // nil unless a file is being drawn
	prepare func() (*clipfile.Job, error) // if set, it replaces job before anything is drawn
	said    string
}

// typed returns the stretch in the dialog's fields. It can reach beyond the recording.
func (d *clipDialog) typed() (s Stretch, ok bool) {
	from, fromErr := clipfile.ReadTime(d.from)
	to, toErr := clipfile.ReadTime(d.to)
	return Stretch{from, to}, fromErr == nil && toErr == nil && to > from
}

func (d *clipDialog) fill(s Stretch) {
	unit := time.Millisecond
	if s.Length() < 100*unit { // a fast controller reconciles many times in one millisecond
		unit = time.Microsecond
	}
	inSeconds := func(at time.Duration) string { return strconv.FormatFloat(float64(at.Truncate(unit))/1e9, 'f', -1, 64) }
	d.from, d.to = inSeconds(s.From), inSeconds(s.To)
}

func (m *Model) updateClip(action, value string) bool {
	d := &m.clip
	switch action {
	case "clip-open":
		m.takeOver()
		m.player.Pause()
		if m.selected.Length() == 0 {
			m.selectAroundPlayhead()
		}
		d.isOpen = true
		d.fill(m.selected)
	case "clip-close":
		d.isOpen = false
	case "clip-from":
		d.from = value
	case "clip-to":
		d.to = value
	case "clip-anonymise":
		d.anonymises = !d.anonymises
	case "clip-sentence":
		d.noSentence = !d.noSentence
	case "clip-stop":
		d.job, d.said = nil, text.In(m.screen.Lang, "film.stopped")
		return true
	default:
		return false
	}
	d.job, d.said = nil, "" // a file must not differ from what the dialog shows
	if s, ok := d.typed(); ok && d.isOpen {
		m.Select(s)
	}
	return true
}

// CloseDialog closes "Save as a clip", and cancels its work.
func (m *Model) CloseDialog() { m.updateClip("clip-close", "") }

// planClip returns a job that has drawn nothing yet, or else says why there is none.
func (m *Model) planClip(o clipfile.Options) (job *clipfile.Job, problem string) {
	s, ok := m.clip.typed()
	if !ok {
		return nil, text.In(o.Lang, "graphtab.clip.invalid")
	}
	job, err := clipfile.New(m.player, s.From, s.To, o)
	if err != nil {
		return nil, clipfile.Problem(err, o.Lang)
	}
	return job, ""
}

// StartClip starts to save the stretch in the dialog. It returns nil if the dialog shows a problem instead.
func (m *Model) StartClip(o clipfile.Options) *clipfile.Job {
	d := &m.clip
	if !d.isOpen || d.job != nil || !slices.Contains(clipfile.Formats, o.Format) {
		return nil
	}
	o.NoSentence = d.noSentence
	d.job, _ = m.planClip(o)
	d.prepare, d.said = nil, ""
	if s, _ := d.typed(); d.anonymises { // copying takes a while, so the progress bar comes first
		d.prepare = func() (*clipfile.Job, error) { return clipfile.New(anonymised(m.player), s.From, s.To, o) }
	}
	return d.job
}

// anonymised returns a player like p for a copy of its recording that has pseudonyms.
func anonymised(p *replay.Player) *replay.Player {
	names := anonymise.New()
	return p.Renamed(names.Copy(&trace.File{Recorder: p.Source().Analysis.Rec}).Recorder, names.Text)
}

// ClipJob returns the job that draws the clip, or nil if the user has cancelled it.
func (m *Model) ClipJob() *clipfile.Job {
	d := &m.clip
	if d.job != nil && d.prepare != nil {
		job, err := d.prepare()
		d.job, d.prepare = job, nil
		if err != nil {
			d.said = clipfile.Problem(err, m.screen.Lang)
		}
	}
	return d.job
}

// EndClip takes the browser's error, or "" if the browser has saved the file.
func (m *Model) EndClip(why string) {
	if d := &m.clip; d.job != nil {
		d.job, d.said = nil, d.job.Outcome(why)
	}
}
