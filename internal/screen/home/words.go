package home

import (
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
)

// Text looks up a message in the user's language.
type Text = func(id string, args ...string) string

// Summary holds everything in the figure's HTML that time can change. It is comparable.
type Summary struct {
	sentence, key                string
	said                         time.Duration
	changes, retries, reconciles int
	place                        running.Place
	playing, stepping            bool
}

// Summary differs from its last result if a Tick has outdated the figure's HTML.
func (m *Model) Summary() Summary {
	s, c := m.sentence(), m.demo.Graph().Counts()
	return Summary{s.ID, s.Key, s.At, c.Changes, c.Retries, c.Reconciles, m.demo.Graph().Where(m.Followed()), m.Playing(), m.stepLeft > 0}
}

func (m *Model) sentence() demo.Sentence {
	if m.held != nil {
		return *m.held
	}
	return m.demo.Sentence()
}

// Narration returns the current sentence as plain text.
func (m *Model) Narration(t Text) string { return spoken(m.sentence(), t) }

func spoken(s demo.Sentence, t Text) string {
	return strings.TrimSpace(s.Key + " " + t(s.ID, s.Args...) + t("play.between") + t(s.ID+".so", s.Args...))
}

func counted(t Text, id string, n int) string { return t(id, "n", strconv.Itoa(n)) }

// totals names the retries too, because they cause reconciles that no change asked for.
func totals(c running.Counts, t Text) string {
	return t("front.totals",
		"changes", counted(t, "front.totals.changes", c.Changes),
		"retries", counted(t, "front.totals.retries", c.Retries),
		"reconciles", counted(t, "front.totals.reconciles", c.Reconciles))
}

// whereabouts says where a key is in the workqueue.
func whereabouts(key string, p running.Place, t Text) string {
	var places []string
	if p.Position > 0 {
		places = append(places, counted(t, "front.at.queue", p.Position))
	}
	if p.Worker > 0 {
		places = append(places, counted(t, "front.at.worker", p.Worker))
	}
	if p.Worker > 0 && p.Dirty {
		places = append(places, t("front.at.dirty"))
	}
	if p.Delayed {
		places = append(places, t("front.at.heap"))
	}
	if places == nil {
		places = append(places, t("front.at.cache"))
	}
	return t("front.at", "key", key, "places", strings.Join(places, t("front.at.and")))
}

// alternative describes the graph. It lists the keys only while the time stands still, so that a screen reader can
// finish reading it.
func (m *Model) alternative(t Text) string {
	parts := []string{t("front.alt")}
	if m.Playing() {
		parts = append(parts, t("front.alt.pause"))
	} else {
		for _, key := range m.demo.Keys() {
			parts = append(parts, whereabouts(key, m.demo.Graph().Where(key), t))
		}
	}
	return strings.Join(parts, t("play.between"))
}
