package hub_test

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/klog/v2"

	"github.com/informerscope/informerscope/server/gate"
)

const bookmark102 = `{"type":"BOOKMARK","object":{"kind":"Pod","apiVersion":"v1","metadata":{"resourceVersion":"102"}}}` + "\n"

// streams opens a watch, waits, sends text and closes the watch.
func streams(after time.Duration, text string) answer {
	return func(w http.ResponseWriter, r *http.Request) {
		reply(w, "")
		w.(http.Flusher).Flush()
		select {
		case <-time.After(after):
			reply(w, text)
		case <-r.Context().Done():
		}
	}
}

// runStockReflector points client-go's reflector directly at s.
func runStockReflector(t *testing.T, s *faulty) {
	client, err := dynamic.NewForConfig(&rest.Config{Host: "https://cluster", Dial: s.dial, TLSClientConfig: rest.TLSClientConfig{CAData: s.authority()}})
	if err != nil {
		t.Fatal(err)
	}
	pods := client.Resource(podsOf)
	lw := plain{&cache.ListWatch{
		ListWithContextFunc:  func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) { return pods.List(ctx, o) },
		WatchFuncWithContext: pods.Watch,
	}}
	go cache.NewReflector(lw, nil, cache.NewStore(cache.MetaNamespaceKeyFunc), 0).RunWithContext(klog.NewContext(t.Context(), logr.Discard()))
}

// requests returns the lists and watches so far, as verb@resourceVersion.
func (s *faulty) requests() (all []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, a := range s.asked {
		if a.what == "list" || a.what == "watch" {
			all = append(all, a.what+"@"+a.rv)
		}
	}
	return all
}

func TestErrorsAreHandledLikeAStockReflector(t *testing.T) {
	for code, reason := range map[int]string{
		400: "BadRequest", 401: "Unauthorized", 403: "Forbidden", 404: "NotFound", 405: "MethodNotAllowed", 406: "NotAcceptable",
		408: "", 409: "Conflict", 410: "Expired", 413: "RequestEntityTooLarge", 415: "UnsupportedMediaType", 422: "Invalid",
		429: "TooManyRequests", 500: "InternalError", 501: "", 502: "", 503: "ServiceUnavailable", 504: "Timeout",
	} {
		for _, stage := range []struct {
			name, verb string
			fault      answer
		}{
			{"list", "list", status(code, reason)},
			{"watch start", "watch", status(code, reason)},
			{"first event", "watch", streams(0, errorLine(code, reason))},
			{"after a bookmark", "watch", streams(0, bookmark102+errorLine(code, reason))},
			{"mid-stream", "watch", streams(1200*time.Millisecond, errorLine(code, reason))},
		} {
			t.Run(fmt.Sprint(code, " ", stage.name), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					ours, stock := newFaulty(t, false), newFaulty(t, false)
					for _, c := range []*faulty{ours, stock} {
						c.put("a")
						c.put("b")
						c.fail(c.times(3, stage.fault), stage.verb)
					}
					s := newStack(t, ours, setup{})
					client := s.reader("")
					runStockReflector(t, stock)
					wait(500 * time.Millisecond)
					s.noMore(2, time.Time{}, "list", "watch")
					if stage.name == "mid-stream" {
						wait(time.Second)
					}
					if f := s.info().Feeds[0]; f.State == "current" {
						t.Errorf("after the error: %+v", f)
					}
					wait(3 * time.Minute)
					if got, want := ours.requests(), stock.requests(); !slices.Equal(got, want) || len(want) < 5 {
						t.Errorf("requests = %v, client-go sent %v", got, want)
					}
					s.put("c")
					wait(time.Second)
					if f := s.info().Feeds[0]; f.State != "current" || !slices.Equal(client.names(), s.names("pods")) {
						t.Errorf("after recovery: %+v, client has %v", f, client.names())
					}
				})
			})
		}
	}
}

func TestBrokenWatchesNeitherFreezeNorFlood(t *testing.T) {
	for name, text := range map[string]string{"error": errorLine(500, "InternalError"), "not JSON": "<html>\n",
		"bad object": `{"type":"ADDED","object":5}` + "\n", "truncated": `{"type":`} {
		t.Run(name, func(t *testing.T) {
			withStack(t, setup{}, func(t *testing.T, s *stack) {
				s.fail(streams(0, bookmark102+text), "watch")
				s.get("/api/v1/pods")
				s.put("c")
				wait(35 * time.Second)
				s.noMore(14, time.Time{}, "list", "watch")
				resp, body := s.get("/api/v1/pods")
				if warning := resp.Header.Get("Warning"); !strings.Contains(body, "c-103") || !strings.Contains(warning, "out of date") {
					t.Errorf("list = %s, Warning = %q", body, warning)
				}
			})
		})
	}
	withStack(t, setup{}, func(t *testing.T, s *stack) {
		s.fail(streams(0, bookmark102), "watch")
		s.get("/api/v1/pods")
		wait(10 * time.Second)
		s.noMore(11, time.Time{}, "watch")
	})
}

func TestHealthIsPerResource(t *testing.T) {
	withStack(t, setup{}, func(t *testing.T, s *stack) {
		s.reader("")
		wait(time.Second)
		s.fail(status(503, "ServiceUnavailable"), "list")
		s.refused("/api/v1/configmaps", gate.ErrUnreachable)
		for range 35 {
			wait(time.Second)
			if i := s.info(); i.Upstream.State != "up" || i.Feeds[0].State != "current" || i.Feeds[1].State != "failed" {
				t.Fatalf("info = %+v", i)
			}
		}
	})
}

func TestOutdatedEventsAndEmptyBookmarksAreSkipped(t *testing.T) {
	withStack(t, setup{}, func(t *testing.T, s *stack) {
		c := s.reader("")
		wait(time.Minute)
		s.say(`{"type":"BOOKMARK","object":{"metadata":{}}}`+"\n", false)
		for _, e := range []string{"MODIFIED a 106", "MODIFIED a 106", "DELETED b 108", "ADDED b 107", "MODIFIED a 109", "MODIFIED a 106",
			"DELETED a 105", "ADDED gone 99", "ADDED late 104", "ADDED b 110"} {
			f := strings.Fields(e)
			s.say(happening{f[0], object{resource: "pods", namespace: "d", name: f[1], rv: version(f[2])}}.line(false), false)
		}
		wait(time.Second)
		if got, want := c.told(), "MODIFIED a@106 DELETED b@108 MODIFIED a@109 ADDED late@104 ADDED b@110"; got != want {
			t.Errorf("events = %s, want %s", got, want)
		}
	})
}
