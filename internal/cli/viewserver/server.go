// Package viewserver serves the web app and one recording, which may still be growing. It is
// read-only, listens on loopback and requires a token for the recording.
package viewserver

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/launch"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/site/apparchive"
	"github.com/informerscope/informerscope/internal/site/lessonfiles"
	"github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/server/gate"
)

const (
	endpoint = "/informerscope/v1/recording"
	// drainTimeout is how long Close waits for a browser to fetch the last events. A busy browser can need
	// several seconds for the previous chunk.
	drainTimeout = 10 * time.Second
)

// Config says what a Server serves.
type Config struct {
	Path   string // a recording file or directory; the directory may still be empty
	Sample string // in place of Path, the name of a recording that comes with the web app
	Source string // the directory of the source code; "" is the current Go module
	Listen string // a loopback HOST:PORT; "" picks a free port
	Index  []byte
	Web    fs.FS
	// Transient says that the server stops when a command ends, without the user asking for it.
	Transient bool
	// Changes, if set, serves the "Who changes what" screen instead of Path.
	Changes func(object int) changes.Summary
}

// Server is a running server.
type Server struct {
	URL string // opens the viewer; includes the token

	launchURL string // redirects to URL once
	http      *http.Server
	feed      *feed
}

// Start starts a server. The caller must Close it.
func Start(c Config) (*Server, error) {
	address := cmp.Or(c.Listen, "127.0.0.1:0")
	if !isLoopback(address) {
		return nil, cli.Usagef("--listen %q: expected a loopback HOST:PORT, such as 127.0.0.1:8351; to view a recording from another machine, forward the port or copy the recording", address)
	}
	if _, err := fs.Stat(c.Web, apparchive.Wasm); err != nil {
		return nil, errors.New("this binary was built without the web app: install a release binary, or see the installation guide to build from source")
	}
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return nil, fmt.Errorf("%w; choose another port with --listen", err)
	}
	address = listener.Addr().String()
	_, port, _ := net.SplitHostPort(address)
	hosts, token := []string{address, "localhost:" + port}, rand.Text()
	source, screen := gate.Source(noCluster{}), link.Page+"&"+link.Link{Source: cmp.Or(c.Sample, link.Server)}.String()
	if c.Changes != nil {
		source, screen = changeSource{summary: c.Changes}, "changes"
	}
	app, err := gate.New(gate.Config{
		Source: source, Index: c.Index, Web: c.Web, Hosts: hosts, Token: token, LessonFile: lessonfiles.NewLibrary(c.Web).Read,
	})
	if err != nil {
		listener.Close()
		return nil, err
	}
	page := "/#p=" + screen + "&token=" + token
	s := &Server{URL: "http://" + address + page, http: app.Server(), feed: newFeed(c.Path)}
	s.feed.transient = c.Transient
	api := map[string]http.Handler{endpoint: s.feed, sourceEndpoint: excerpts(c.Source)}
	if c.Changes != nil && c.Path != "" {
		api[cutEndpoint] = cuts(c.Path)
	}
	page, s.http.Handler = launch.RedirectOnce(route(app, api, hosts, token), page)
	s.launchURL = "http://" + address + page
	go s.http.Serve(listener)
	return s, nil
}

func isLoopback(address string) bool {
	host, _, _ := net.SplitHostPort(address)
	return host == "localhost" || net.ParseIP(host).IsLoopback()
}

// route sends authorised requests for the recording and its source to api and the rest to app, which also
// rejects other hosts and methods.
func route(app http.Handler, api map[string]http.Handler, hosts []string, token string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case !strings.HasPrefix(r.URL.Path, "/informerscope/"), strings.HasPrefix(r.URL.Path, changesPath), r.Method != http.MethodGet, !slices.Contains(hosts, r.Host):
			app.ServeHTTP(w, r)
		case api[r.URL.Path] == nil:
			http.NotFound(w, r) // the Live view then explains how to connect to a cluster
		case subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), []byte("Bearer "+token)) != 1:
			http.Error(w, "missing or wrong token: open the URL that informerscope printed", http.StatusUnauthorized)
		default:
			api[r.URL.Path].ServeHTTP(w, r)
		}
	})
}

// OpenBrowser opens the viewer. It reports failures to out.
func (s *Server) OpenBrowser(out io.Writer) {
	launch.Browser(s.launchURL, func(err error) { fmt.Fprintf(out, "could not start a browser (%v); open the URL above\n", err) })
}

// Close stops the server. A connected browser first gets the last events, and keeps the recording open.
func (s *Server) Close() error {
	ctx, cancel := context.WithTimeout(context.Background(), drainTimeout)
	defer cancel()
	s.feed.drain(ctx)
	defer s.feed.source.close()
	if s.http.Shutdown(ctx) != nil {
		return s.http.Close()
	}
	return nil
}

// noCluster is a gate.Source without resources.
type noCluster struct{}

func (noCluster) Resources() []gate.Resource     { return nil }
func (noCluster) Info(context.Context) gate.Info { return gate.Info{} }

func (noCluster) List(context.Context, gate.Request) (*gate.Body, error) {
	return nil, gate.ErrResource
}
func (noCluster) Get(context.Context, gate.Request) (*gate.Body, error) { return nil, gate.ErrResource }
func (noCluster) Watch(context.Context, gate.Request) (gate.Stream, error) {
	return nil, gate.ErrResource
}
