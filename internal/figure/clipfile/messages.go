package clipfile

import (
	"errors"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/quantity"
)

// EmptyError says that a stretch has no time in common with the recording.
type EmptyError struct {
	Start, End time.Duration // of the recording
}

func (e *EmptyError) Error() string {
	return "the recording runs from " + Seconds(e.Start) + " to " + Seconds(e.End)
}

// Seconds prints a recorded time as render --clip reads it, rounded down to a millisecond.
func Seconds(d time.Duration) string {
	if d >= time.Millisecond {
		d = d.Truncate(time.Millisecond)
	}
	return d.String()
}

// ReadTime reads a time that a user has typed into a clip dialog. A number without a unit is in seconds.
func ReadTime(typed string) (time.Duration, error) {
	if at, err := quantity.DurationIn(typed, time.Second); err == nil {
		return at, nil
	}
	// As a count, 1.500 could mean 1500. As a time in a recording, it is a fraction.
	return quantity.Duration(typed + "s")
}

// FormatName returns the label of a format's button.
func FormatName(format, lang string) string {
	return map[string]string{SVG: text.In(lang, "film.svg"), GIF: "GIF", WebM: "WebM", HTML: "HTML"}[format]
}

// Problem describes an error of New.
func Problem(err error, lang string) string {
	if long, ok := errors.AsType[*replay.TooLongError](err); ok {
		return text.In(lang, "clip.long", "fits", Seconds(long.Fits))
	}
	if empty, ok := errors.AsType[*EmptyError](err); ok {
		return text.In(lang, "clip.empty", "start", Seconds(empty.Start), "end", Seconds(empty.End))
	}
	return err.Error()
}

// Notice says that the clip stops at the end of the recording, or returns "".
func (j *Job) Notice() string {
	if !j.Clip.EndsEarly {
		return ""
	}
	return text.In(j.options.Lang, "clip.early", "end", Seconds(j.Clip.To))
}

// Progress says how much is drawn.
func (j *Job) Progress() string {
	return text.In(j.options.Lang, "clip.progress", "file", j.File, "percent", strconv.Itoa(j.Percent()))
}

// Outcome says how the browser's export ended. why is the message of its error, or "" if it saved the file.
func (j *Job) Outcome(why string) string {
	say := text.For(j.options.Lang).Text
	switch {
	case why == "missing" || why == WebM:
		return say("film.no." + why)
	case why != "":
		return say("film.failed", "why", text.Visible(why))
	case j.Clip.EndsEarly:
		return say("share.saved", "file", j.File) + say("play.between") + j.Notice()
	}
	return say("share.saved", "file", j.File)
}
