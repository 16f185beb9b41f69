package live

import (
	"encoding/json"
	"time"

	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// What the server says, and what the World asks it.

// Info is what the server says of itself.
type Info struct {
	Source    string     `json:"source"` // "demo", "cluster" or "replay"
	Context   string     `json:"context"`
	Version   string     `json:"kubernetesVersion"`
	Insecure  bool       `json:"insecure"`
	Resources []Resource `json:"resources"`
	Feeds     []Feed     `json:"feeds"`
	Time      time.Time  `json:"time"` // by the server's clock, as all of its times

	ClusterTime       time.Time      `json:"clusterTime"`       // by the API server's clock; zero if it is not known
	Flags             []string       `json:"flags"`             // that make a command use this cluster
	NamespaceWarnings map[string]int `json:"namespaceWarnings"` // see Live.Warnings
}

// Feed is how the server follows a resource in the cluster.
type Feed struct {
	Resource  string    `json:"resource"` // as kubectl names it: "deployments.apps"
	Namespace string    `json:"namespace"`
	Heard     time.Time `json:"heard"`   // when the cluster last said something of it
	Trouble   string    `json:"trouble"` // by what name the reason is known for which it is not followed
	State     string    `json:"state"`   // "loading", "current", "stale" or "failed"
	Message   string    `json:"message"` // describes Trouble in English
}

// Resource is one that the server serves.
type Resource struct {
	Group      string `json:"group"`
	Version    string `json:"version"`
	Resource   string `json:"resource"`
	Namespaced bool   `json:"namespaced"`
}

func (r Resource) String() string {
	return feed.Resource{Group: r.Group, Version: r.Version, Name: r.Resource}.String()
}

func (l *Live) got(m effect.Got) {
	l.quiet = true
	switch {
	case m.What == "info" && m.Run == l.life:
		l.quiet = false
		l.greeted(m)
	case m.What == "namespaces" && m.Run == l.run:
		l.quiet = false
		l.spaces(m)
	case m.What == objectWhat+l.object.key && m.Run == l.run:
		l.quiet = false
		l.object.fetched(m)
	case m.What == actionWhat && m.Run == l.life:
		l.quiet = false
		l.actedOn(m)
	case m.What == assetsWhat && m.Run == l.life:
		l.quiet = false
		l.saveHTML(m)
	case m.What == namespaceWhat+l.Res.Namespace && m.Run == l.run:
		l.countedNamespace(m)
	case m.What == ownersWhat && m.Run == l.life:
		l.gotOwners(m)
	case l.clientOf(m.Run) == nil:
	case m.What == "count":
		l.gotCount(l.clientOf(m.Run), m)
	case m.What == sampleWhat && m.Code == 200:
		l.indexes.Correct(m.Body)
	default:
		l.passOn(l.clientOf(m.Run), m)
	}
}

// passOn gives an informer the response to its request.
func (l *Live) passOn(c *client, m effect.Got) {
	troubled := len(l.troubledKinds())
	c.got(m)
	l.quiet = l.quiet && len(l.troubledKinds()) == troubled
}

// greeted takes what the server says of itself, or that it does not.
func (l *Live) greeted(m effect.Got) {
	var info Info // both start empty, so that omitted fields are reset
	var scope serverScope
	switch {
	case m.Code == 200 && json.Unmarshal(m.Body, &info) == nil && json.Unmarshal(m.Body, &scope) == nil:
		l.Info, l.scope, l.down = info, scope, nil
		l.needsToken = false
		l.clusterClock.set(info, l.env.Now())
		if !l.Ready {
			l.Ready = true
			l.offer(l.scope.Start.Namespace)
			l.applyDefaults()
			l.unspace()
			l.begin()
		} else {
			l.checkNamespace()
		}
		for _, c := range l.clients {
			c.forgetRefusal()
		}
		l.heed()
		l.askAgain(infoEvery)
		return
	case m.Code == 0:
		l.lost(m.Reason)
	case m.Code == 401:
		l.needsToken = true
		l.fail(tell.Message("live.token"))
	case m.Code == 404:
		l.fail(tell.Message("live.static"))
	default:
		l.fail(tell.Verbatim(feed.Status(m.Code, m.Body)))
	}
	l.voice.Hear(l.facts(), l.env.Now())
	l.askAgain(retryEvery)
}

// feed is how the server follows a resource: the namespace that is looked at alone, if it does that, or all.
func (i *Info) feed(r feed.Resource) (of Feed) {
	name := r.Name
	if r.Group != "" {
		name += "." + r.Group
	}
	for _, f := range i.Feeds {
		// A resource that is forbidden in all namespaces may be allowed in one.
		isForbidden := f.State == "failed" && f.Trouble == "UpstreamForbidden"
		standsIn := f.Namespace == "" && of.Resource == "" && !isForbidden
		if f.Resource == name && (f.Namespace == r.Namespace || standsIn) {
			of = f
		}
	}
	return of
}

// Trouble is the name of the reason for which the server does not follow a resource, "" where it does or has not
// tried.
func (l *Live) Trouble(r feed.Resource) string { return l.Info.feed(r).Trouble }

// fail says what is in the way, and since when: the first time it was noticed.
func (l *Live) fail(why tell.Saying) {
	if l.down == nil {
		l.downAt = l.env.Now()
	}
	l.down = why
}

// lost says that nothing answers.
func (l *Live) lost(reason string) {
	l.fail(func(t tell.Teller) string { return t.Say("live.down."+reason, "time", tell.TimeOfDay(l.downAt)) })
}
