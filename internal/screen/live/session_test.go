package live

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

const serverInfo = `{"source":"cluster","start":{"resource":"pods"},"resources":[
	{"version":"v1","resource":"pods","kind":"Pod","namespaced":true},
	{"group":"apps","version":"v1","resource":"deployments","kind":"Deployment","namespaced":true},
	{"group":"networking.k8s.io","version":"v1","resource":"networkpolicies","kind":"NetworkPolicy","namespaced":true},
	{"version":"v1","resource":"nodes","kind":"Node"}]`

// object is an object of the scripted server.
type object struct {
	name, node, owner, phase string
	deleting                 bool
	rv                       int
}

func (o object) summary() string {
	return fmt.Sprintf(`{"metadata":{"namespace":"shop","name":%q,"uid":"u-%x","resourceVersion":"%d"},"spec":{"nodeName":%q},"owner":%q,"phase":%q,"deleting":%t}`,
		o.name, len(o.name), o.rv, o.node, o.owner, o.phase, o.deleting)
}

// session connects a model to a scripted server.
type session struct {
	*Live
	tb          testing.TB
	at          time.Time
	lang        string
	hidden      bool
	isTerse     bool
	holdsList   bool              // a streaming list opens, but sends nothing
	clockStands bool              // a browser's clock is coarse, so several events can have one time
	info        string            // overrides members of the info response
	responses   map[string]string // to other requests, by what they are for
	objects     []object
	rv, runs    int
	watch       effect.Watch
	requests    []string
	notice      tell.Saying
	others      []Effect
	server      func(Effect) (isHandled bool) // answers before the session does
}

func (s *session) teller() tell.Teller {
	return tell.Teller{Say: text.For(s.lang).Text, Lang: s.lang}
}

// connect opens a link, and waits until the initial list is reconciled. No simulated reconcile fails.
func (s *session) connect(tb testing.TB, link Link) *session {
	s.tb, s.at = tb, time.Date(2026, 11, 28, 12, 0, 0, 0, time.UTC)
	if s.lang == "" {
		s.lang = "en"
	}
	for i := range s.objects {
		s.rv++
		s.objects[i].rv = s.rv
	}
	s.Live = New(Env{
		Now:     func() time.Time { return s.at },
		Hidden:  func() bool { return s.hidden },
		Teller:  s.teller,
		Still:   func() bool { return false },
		IsTerse: func() bool { return s.isTerse },
		NextRun: func() int { s.runs++; return s.runs },
	}, link)
	s.send(Open{})
	s.send(Knob{"failure", 0})
	s.elapse(2 * time.Second)
	s.send(Skip{})
	s.elapse(6 * time.Second)
	return s
}

func (s *session) send(m any) {
	if !s.clockStands {
		s.at = s.at.Add(time.Microsecond)
	}
	effects, _ := s.Update(m)
	for _, e := range effects {
		if s.server != nil && s.server(e) {
			continue
		}
		switch e := e.(type) {
		case effect.Get:
			s.requests = append(s.requests, e.URL)
			s.send(effect.Got{Run: e.Run, Gen: e.Gen, What: e.What, Code: 200, Body: []byte(s.respond(e))})
		case effect.Watch:
			s.open(e)
		case Notice:
			s.notice = e.Text
		case effect.Timer, effect.Cancel:
		default:
			s.others = append(s.others, e)
		}
	}
}

func (s *session) respond(get effect.Get) string {
	switch get.What {
	case "info":
		return serverInfo + s.info + "}"
	case "count":
		return fmt.Sprintf(`{"count":%d}`, len(s.objects))
	case "list":
		var items []string
		for _, o := range s.objects {
			items = append(items, o.summary())
		}
		return fmt.Sprintf(`{"kind":"PodList","metadata":{"resourceVersion":"%d"},"items":[%s]}`, s.rv, strings.Join(items, ","))
	}
	return s.responses[get.What]
}

func (s *session) open(w effect.Watch) {
	s.requests, s.watch = append(s.requests, w.URL), w
	s.send(WatchOpened{w.Run, w.Gen})
	if !w.Initial || s.holdsList {
		return
	}
	for _, o := range s.objects {
		s.push(`{"type":"ADDED","object":` + o.summary() + `}`)
	}
	s.push(fmt.Sprintf(`{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"%d","annotations":{"k8s.io/initial-events-end":"true"}}}}`, s.rv))
}

func (s *session) push(frame string) { s.send(WatchFrame{s.watch.Run, s.watch.Gen, []byte(frame)}) }

// write changes the server's objects without an event, and returns the new version.
func (s *session) write(kind string, o object) object {
	s.rv++
	o.rv = s.rv
	for i, old := range s.objects {
		if old.name == o.name {
			s.objects = append(s.objects[:i], s.objects[i+1:]...)
			break
		}
	}
	if kind != "DELETED" {
		s.objects = append(s.objects, o)
	}
	return o
}

// event changes an object and sends the event. Each detail is a path and a value, as in "spec.replicas=5".
func (s *session) event(kind string, o object, details ...string) {
	var paths, values []string
	for _, detail := range details {
		path, value, _ := strings.Cut(detail, "=")
		paths = append(paths, fmt.Sprintf("%q", path))
		values = append(values, fmt.Sprintf("%q:%q", path, value))
	}
	s.push(fmt.Sprintf(`{"type":%q,"object":%s,"changed":[%s],"values":{%s}}`, kind, s.write(kind, o).summary(), strings.Join(paths, ","), strings.Join(values, ",")))
}

func (s *session) elapse(d time.Duration) {
	for range d / tickMoving {
		s.at = s.at.Add(tickMoving)
		s.send(effect.Rang{Name: TickTimer})
	}
}

func (s *session) wantHeadline(want string) {
	s.tb.Helper()
	if _, rest, line := s.Headline(); !strings.Contains(text.Plain(rest+" "+line), want) {
		s.tb.Errorf("the headline is %q %q, want %q", rest, line, want)
	}
}
