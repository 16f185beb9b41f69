package player

import (
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/live/activity"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/wasm/feed"
)

// Live is the state of the Live view. Its fields are copies of those in the view's model.
type Live struct {
	Info       Info
	Res        feed.Resource
	Ready      bool // the server has answered
	Workers    int
	Seconds    float64 // that a reconcile takes
	Failing    float64 // the share of reconciles that fail
	Find       string
	TooMany    int
	Namespaces []string

	model live.Live
}

// Info is what the server says of itself.
type Info struct {
	Source    string     `json:"source"` // "demo", "cluster" or "replay"
	Context   string     `json:"context"`
	Version   string     `json:"kubernetesVersion"`
	Insecure  bool       `json:"insecure"`
	Resources []Resource `json:"resources"`
	Upstream  struct {
		State  string `json:"state"` // "up" or "down"
		Reason string `json:"reason"`
	} `json:"upstream"`
	Feeds []Feed    `json:"feeds"`
	Time  time.Time `json:"time"` // by the server's clock, as all of its times
}

type (
	// Feed is how the server follows a resource in the cluster.
	Feed live.Feed
	// Resource is one that the server serves.
	Resource live.Resource
)

func (r Resource) String() string { return live.Resource(r).String() }

// LiveScreen returns the model of the Live view, or nil if the view is not open.
func (p *Player) LiveScreen() *live.Live {
	if p.Live == nil {
		return nil
	}
	return p.Live.load()
}

// load returns the model with the values of the fields that a caller can set.
func (l *Live) load() *live.Live {
	m := &l.model
	m.Workers, m.Seconds, m.Failing, m.Find = l.Workers, l.Seconds, l.Failing, l.Find
	return m
}

// publish copies the model to the fields, except Info.
func (l *Live) publish() {
	m := &l.model
	l.Workers, l.Seconds, l.Failing, l.Find = m.Workers, m.Seconds, m.Failing, m.Find
	l.Res, l.Ready, l.TooMany, l.Namespaces = m.Res, m.Ready, m.TooMany, m.Namespaces
}

func (l *Live) publishInfo() {
	m := l.model.Info
	l.Info = Info{Source: m.Source, Context: m.Context, Version: m.Version, Insecure: m.Insecure, Upstream: m.Upstream, Time: m.Time}
	for _, r := range m.Resources {
		l.Info.Resources = append(l.Info.Resources, Resource(r))
	}
	for _, f := range m.Feeds {
		l.Info.Feeds = append(l.Info.Feeds, Feed(f))
	}
}

// AtFirst reports whether there is no step before the one that is shown.
func (l *Live) AtFirst() bool { return l.model.AtFirst() }

// Busiest returns the objects that changed most often in the period before the instant that is shown.
func (l *Live) Busiest() (ranking []activity.Object, period time.Duration) { return l.model.Busiest() }

// CanSkip reports whether there is a backlog for [LiveSkip] to skip.
func (l *Live) CanSkip() bool { return l.model.CanSkip() }

// ClusterWide reports whether a resource belongs to no namespace.
func (l *Live) ClusterWide(r feed.Resource) bool { return l.model.ClusterWide(r) }

// Filter returns the keys that match Find.
func (l *Live) Filter(s *state.State, all []trace.ID) []trace.ID { return l.load().Filter(s, all) }

// Fresh returns the ages of the last event and the last bookmark at the instant that is shown. Negative means never.
func (l *Live) Fresh() (event, mark time.Duration, markRV string) { return l.model.Fresh() }

// Frozen reports whether the view is paused.
func (l *Live) Frozen() bool { return l.model.Frozen() }

// Object returns the inspected object as indented JSON, with a note that says which version it is or why it is missing.
func (l *Live) Object() (body, note string) { return l.model.Object() }

// Spoke returns the last known contact with the cluster, its age, and whether the data is stale.
func (l *Live) Spoke() (at time.Time, ago time.Duration, away bool) { return l.model.Spoke() }

// Trouble returns the name of the reason why the server does not follow a resource, or "".
func (l *Live) Trouble(r feed.Resource) string { return l.model.Trouble(r) }

// Warnings returns the number of warnings that the server has found in the resources that it follows.
func (l *Live) Warnings() int { return l.model.Warnings() }

// Where returns what the header says of the server.
func (l *Live) Where() string { return l.model.Where() }
