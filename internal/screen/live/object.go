package live

import (
	"encoding/json"
	"net/url"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// objectWhat, followed by a key, identifies the request for one object.
const objectWhat = "object:"

// refetchEvery limits how often the inspected object is fetched again.
const refetchEvery = time.Second

// inspected is the object in the inspector. The store holds only summaries, so the body is fetched.
type inspected struct {
	key     string
	wanted  string // the store's resource version at the last request; empty to retry
	askedAt time.Time
	pending bool

	body, rv string
	problem  tell.Saying
}

// selection is the inspected object in the store that is shown.
type selection struct {
	of      *client
	key, rv string
	version trace.ID
}

func (s selection) token() string { return s.of.notes.Prefix() + s.key }

func (l *Live) selected() (_ selection, ok bool) {
	if l.world == nil || l.Link.Token == "" {
		return selection{}, false
	}
	of, key := l.log.Find(l.Link.Token)
	s := l.states()[of.Index]
	id, found := s.Find(key)
	item, stored := s.Store.Get(id)
	if !found || !stored {
		return selection{}, false
	}
	return selection{l.clients[of.Index], s.Text(id), s.Recorder().Object(item.Object).RV, item.Object}, true
}

func (Inspect) apply(l *Live) { l.fetchObject() }

// fetchObject requests the inspected object if the selection or the object has changed.
func (p *sidePanel) fetchObject() {
	s, ok := p.live.selected()
	o := &p.object
	switch {
	case !ok:
		*o = inspected{}
		return
	case s.token() != o.key:
		*o = inspected{key: s.token()}
	case o.pending || s.rv == o.wanted || p.env.Now().Sub(o.askedAt) < refetchEvery:
		return
	}
	o.wanted, o.askedAt, o.pending = s.rv, p.env.Now(), true
	p.getObject(objectWhat+o.key, s.of.res, s.key)
}

func (p *sidePanel) getObject(what string, resource feed.Resource, key string) {
	name := key
	if namespace, rest, ok := strings.Cut(key, "/"); ok {
		resource.Namespace, name = url.PathEscape(namespace), rest
	}
	p.emit(effect.Get{Run: p.run, What: what, URL: resource.Path() + "/" + url.PathEscape(name)})
}

func (o *inspected) fetched(m effect.Got) {
	var object struct {
		Metadata struct {
			ResourceVersion string `json:"resourceVersion"`
		} `json:"metadata"`
	}
	o.pending, o.body, o.problem = false, "", nil
	switch {
	case m.Code == 200 && json.Unmarshal(m.Body, &object) == nil:
		o.body, o.rv = tell.Pretty(string(m.Body)), object.Metadata.ResourceVersion
	case m.Code == 404:
		o.problem = tell.Message("live.object.deleted")
	case m.Code == 0:
		o.wanted, o.problem = "", tell.Message("live.unreachable")
	default:
		o.wanted, o.problem = "", tell.Trouble(feed.Cause(m.Body), feed.Status(m.Code, m.Body))
	}
}

// Object returns the inspected object as indented JSON, with a note that says which version it is
// or why it is missing. Both are empty if there is nothing to fetch.
func (l *Live) Object() (body, note string) {
	s, ok := l.selected()
	if !ok {
		return "", ""
	}
	key, rv := s.token(), s.rv
	switch o := &l.object; {
	case key == o.key && o.problem != nil:
		return "", l.env.Teller().Tell(o.problem)
	case key != o.key || o.body == "":
		return "", l.t("live.object.loading")
	case rv != o.rv:
		return o.body, l.t("live.object.other", "rv", text.Visible(o.rv), "stored", text.Visible(rv))
	default:
		return o.body, l.t("live.object.same", "rv", text.Visible(rv))
	}
}
