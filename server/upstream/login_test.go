package upstream

import (
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"log/slog"
	"math/big"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"k8s.io/client-go/rest"

	"github.com/informerscope/informerscope/server/execplugin"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
)

// strictServer is an API server that accepts one token or certificate name, and notes all that it is shown.
type strictServer struct {
	*httptest.Server
	mu       sync.Mutex
	accepted string
	seen     []string
	as       string // the last request's impersonated user
}

func newStrictServer(t *testing.T, accepted string) *strictServer {
	s := &strictServer{accepted: accepted}
	s.Server = httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		shown := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
		for _, certificate := range r.TLS.PeerCertificates {
			shown += certificate.Subject.CommonName
		}
		s.mu.Lock()
		defer s.mu.Unlock()
		s.seen, s.as = append(s.seen, shown), r.Header.Get("Impersonate-User")
		if shown != s.accepted {
			answer(w, 401, apiStatus(401, "Unauthorized", ""))
			return
		}
		answer(w, 200, `{"metadata":{"resourceVersion":"5"},"items":[]}`)
	}))
	s.TLS, s.EnableHTTP2 = &tls.Config{ClientAuth: tls.RequestClientCert}, true
	s.Config.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, 0)
	s.StartTLS()
	t.Cleanup(s.Close)
	return s
}

func (s *strictServer) accept(credential string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.accepted = credential
}

// shown returns the different credentials that the server has been shown, in order.
func (s *strictServer) shown() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Compact(slices.Clone(s.seen))
}

func (s *strictServer) authority() []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw})
}

// entry returns the server's entry in a kubeconfig, with more fields.
func (s *strictServer) entry(more string) string {
	return fmt.Sprintf("{server: %q, certificate-authority-data: %s, %s}", s.URL, base64.StdEncoding.EncodeToString(s.authority()), more)
}

// selfSigned returns a certificate for a name and its key, as PEM.
func selfSigned(t *testing.T, name string) (certificate, key string) {
	public, private, _ := ed25519.GenerateKey(rand.Reader)
	template := &x509.Certificate{SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: name}, NotAfter: time.Now().Add(time.Hour)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	keyDER, _ := x509.MarshalPKCS8PrivateKey(private)
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})), string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: keyDER}))
}

// home is a folder with a kubeconfig, and the cluster that was loaded from it.
type home struct {
	*Cluster
	t   *testing.T
	dir string
	log bytes.Buffer
}

func newHome(t *testing.T) *home { return &home{t: t, dir: t.TempDir()} }

func (h *home) write(name, content string) (path string) {
	h.t.Helper()
	path = filepath.Join(h.dir, name)
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		h.t.Fatal(err)
	}
	return path
}

func kubeconfigOf(cluster, user string) string {
	return "current-context: here\nclusters:\n- name: c\n  cluster: " + cluster + "\ncontexts:\n- name: here\n  context: {cluster: c, user: u}\nusers:\n- name: u\n  user: " + user + "\n"
}

func (h *home) configure(cluster, user string) { h.write("config", kubeconfigOf(cluster, user)) }

func (h *home) load(o Options) {
	h.t.Helper()
	o.Kubeconfig, o.Log = filepath.Join(h.dir, "config"), slog.New(slog.NewTextHandler(&h.log, nil))
	var err error
	if h.Cluster, err = Load(o); err != nil {
		h.t.Fatal(err)
	}
}

// wantList checks the result of a list that comes more than rereadEvery after the last one.
func (h *home) wantList(when string, want error) {
	h.t.Helper()
	h.login.readAt = time.Time{}
	if _, err := h.List(h.t.Context(), pods, hub.ListFrom{}); err != want {
		h.t.Fatalf("%s: List() = %v, want %v\n%s", when, err, want, &h.log)
	}
}

// idToken returns a token that an OIDC provider uses without asking its issuer.
func idToken(name string) string {
	claims := fmt.Sprintf(`{"exp":%d}`, time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC).Unix())
	return name + "." + base64.RawURLEncoding.EncodeToString([]byte(claims)) + ".x"
}

// logins are the kinds of credentials. Each writes the files for a name, and returns the user's entry and what the
// server is shown.
var logins = map[string]func(h *home, name string) (user, shown string){
	"token": func(_ *home, name string) (string, string) { return "{token: " + name + "}", name },
	"token file": func(h *home, name string) (string, string) {
		h.write("token", name+"\n")
		return "{tokenFile: token}", name
	},
	"certificate": func(h *home, name string) (string, string) {
		certificate, key := selfSigned(h.t, name)
		encode := base64.StdEncoding.EncodeToString
		return fmt.Sprintf("{client-certificate-data: %s, client-key-data: %s}", encode([]byte(certificate)), encode([]byte(key))), name
	},
	"certificate files": func(h *home, name string) (string, string) {
		certificate, key := selfSigned(h.t, name)
		h.write("user.crt", certificate)
		h.write("user.key", key)
		return "{client-certificate: user.crt, client-key: user.key}", name
	},
	"plugin": func(h *home, name string) (string, string) {
		return pluginUser(os.Args[0], h.write(name, "token "+name)), name
	},
	"oidc": func(_ *home, name string) (string, string) {
		const user = `{auth-provider: {name: oidc, config: {idp-issuer-url: "https://127.0.0.1:1", client-id: me, id-token: %s}}}`
		return fmt.Sprintf(user, idToken(name)), idToken(name)
	},
}

func pluginUser(command, file string) string {
	const user = `{exec: {apiVersion: client.authentication.k8s.io/v1, command: %q, env: [{name: %s, value: %q}], interactiveMode: Never}}`
	return fmt.Sprintf(user, command, pluginFile, file)
}

func TestRejectedCredentialsAreReplacedFromTheKubeconfig(t *testing.T) {
	for from, first := range logins {
		for _, to := range slices.Compact([]string{from, "token", "certificate files", "plugin"}) {
			t.Run(from+" to "+to, func(t *testing.T) {
				h := newHome(t)
				user, old := first(h, "secret-1")
				s := newStrictServer(t, old)
				h.configure(s.entry(""), user)
				h.load(Options{As: "reader"})
				h.wantList("at first", nil)
				s.accept("nothing")
				h.wantList("after the expiry", gate.ErrCredentials)

				user, renewed := logins[to](h, "secret-2")
				h.configure(s.entry(""), user)
				s.accept(renewed)
				early := len(h.Renewed())
				h.wantList("after the login", nil)
				if early != 0 || len(h.Renewed()) != 1 {
					t.Errorf("Renewed has %d values before the login, and %d after it", early, len(h.Renewed()))
				}
				if state := h.Info(t.Context()).Upstream.State; state != "up" || s.as != "reader" {
					t.Errorf("the cluster is %q, and the impersonated user %q", state, s.as)
				}
				if got := s.shown(); !slices.Equal(got, []string{old, renewed}) || strings.Contains(h.log.String(), "secret-") {
					t.Errorf("the server was shown %q, and the log is:\n%s", got, &h.log)
				}
			})
		}
	}
}

func TestCredentialsStayWithTheirCluster(t *testing.T) {
	for kind, login := range logins {
		h, other := newHome(t), newStrictServer(t, "new")
		user, old := login(h, "old")
		s := newStrictServer(t, "nothing")
		h.configure(s.entry(""), user)
		h.load(Options{AllowInsecure: true})
		otherAuthority, _ := selfSigned(t, "another authority")
		user, renewed := login(h, "new")
		for _, cluster := range []string{
			other.entry(""),
			s.entry("tls-server-name: example.com"),
			s.entry(fmt.Sprintf("proxy-url: %q", other.URL)),
			fmt.Sprintf("{server: %q, certificate-authority: %q}", s.URL, h.write("ca.crt", otherAuthority)),
			fmt.Sprintf("{server: %q, insecure-skip-tls-verify: true}", s.URL),
		} {
			h.configure(cluster, user)
			h.wantList(kind+" for "+cluster, ErrOtherCluster)
		}
		if !slices.Equal(s.shown(), []string{old}) || other.shown() != nil {
			t.Errorf("%s: the server was shown %q, and the other one %q", kind, s.shown(), other.shown())
		}
		// The same authority in a file is the same cluster.
		h.configure(fmt.Sprintf("{server: %q, certificate-authority: %q}", s.URL+"/", h.write("ca.crt", string(s.authority()))), user)
		s.accept(renewed)
		h.wantList(kind+" for the first cluster", nil)
	}
}

func TestARotatedAuthorityFileIsUsedOnlyWithTheSameCredentials(t *testing.T) {
	for token, want := range map[string]error{"old": nil, "new": gate.ErrTLS} {
		h, s := newHome(t), newStrictServer(t, token)
		earlier, _ := selfSigned(t, "an earlier authority")
		cluster := fmt.Sprintf("{server: %q, certificate-authority: %q}", s.URL, h.write("ca.crt", earlier))
		h.configure(cluster, "{token: old}")
		h.load(Options{})
		h.wantList("before the rotation", gate.ErrTLS)
		h.write("ca.crt", string(s.authority()))
		h.configure(cluster, "{token: "+token+"}")
		h.wantList("with the "+token+" token", want)
		if want != nil && s.shown() != nil {
			t.Errorf("another cluster at the same address was shown %q", s.shown())
		}
	}
}

func TestAChangeOfTheCurrentContextIsNotFollowed(t *testing.T) {
	for _, flag := range []string{"", "here"} {
		h, s, other := newHome(t), newStrictServer(t, "new"), newStrictServer(t, "elsewhere")
		configure := func(current, token string) {
			h.write("config", fmt.Sprintf(`{current-context: %s, clusters: [{name: c, cluster: %s}, {name: d, cluster: %s}],
contexts: [{name: here, context: {cluster: c, user: u}}, {name: there, context: {cluster: d, user: v}}, {name: admin, context: {cluster: c, user: w}}],
users: [{name: u, user: {token: %s}}, {name: v, user: {token: elsewhere}}, {name: w, user: {token: admin}}]}`, current, s.entry(""), other.entry(""), token))
		}
		configure("here", "old")
		h.load(Options{Context: flag})
		for _, current := range []string{"there", "admin"} {
			configure(current, "old")
			h.wantList("in the context "+current, gate.ErrCredentials)
		}
		configure("there", "new")
		h.wantList("after the login", nil)
		if !slices.Equal(s.shown(), []string{"old", "new"}) || other.shown() != nil || h.Context() != "here" {
			t.Errorf("the server of %q was shown %q, and the other one %q", h.Context(), s.shown(), other.shown())
		}
	}
}

func TestAKubeconfigThatIsBeingWrittenLosesNothing(t *testing.T) {
	h, s := newHome(t), newStrictServer(t, "nothing")
	h.configure(s.entry(""), "{token: old}")
	h.load(Options{})
	whole := kubeconfigOf(s.entry(""), "{token: new}")
	for length := range len(whole) - len("\n") {
		if isInAuthority := length > 200 && length < len(whole)-200; isInAuthority {
			continue
		}
		h.write("config", whole[:length])
		h.wantList(fmt.Sprintf("with %d of %d bytes", length, len(whole)), ErrKubeconfigUnusable)
	}
	certificate, _ := selfSigned(t, "new")
	_, oldKey := selfSigned(t, "old")
	for _, user := range []string{
		"{tokenFile: missing}",
		fmt.Sprintf("{tokenFile: %q}", h.write("empty", "\n")),
		fmt.Sprintf("{client-certificate: %q, client-key: %q}", h.write("user.crt", certificate), h.write("user.key", oldKey)),
	} {
		h.configure(s.entry(""), user)
		h.wantList(user, ErrKubeconfigUnusable)
	}
	if err := os.Remove(filepath.Join(h.dir, "config")); err != nil {
		t.Fatal(err)
	}
	h.wantList("without the file", ErrKubeconfigUnusable)
	s.accept("old")
	h.wantList("after the server's own fault has ended", nil)
	s.accept("new")
	h.write("config", whole)
	h.wantList("with the whole file", nil)
	if got := s.shown(); !slices.Equal(got, []string{"old", "new"}) {
		t.Errorf("the server was shown %q", got)
	}
}

func TestACorrectedPluginCommandIsUsed(t *testing.T) {
	h, s := newHome(t), newStrictServer(t, "new")
	file := h.write("does", "token new")
	h.configure(s.entry(""), pluginUser("informerscope-no-such-plugin", file))
	h.load(Options{})
	h.wantList("at first", execplugin.ErrMissing)
	h.configure(s.entry(""), pluginUser(os.Args[0], file))
	h.wantList("after the correction", nil)
}

func TestManyRejectedRequestsReadTheKubeconfigOnce(t *testing.T) {
	const requests = 50
	for token, want := range map[string]error{"old": gate.ErrCredentials, "new": nil} {
		h, s := newHome(t), newStrictServer(t, "new")
		h.configure(s.entry(""), "{token: old}")
		h.load(Options{})
		h.configure(s.entry(""), "{token: "+token+"}")
		reads, source, began := 0, h.login.source, time.Now()
		h.login.source = func() (*rest.Config, error) {
			reads++
			return source()
		}
		var all sync.WaitGroup
		for range requests {
			all.Go(func() {
				if _, err := h.List(t.Context(), pods, hub.ListFrom{}); err != want {
					t.Errorf("with the %s token, List() = %v", token, err)
				}
			})
		}
		all.Wait()
		if allowed := 1 + int(time.Since(began)/rereadEvery); reads == 0 || reads > allowed {
			t.Errorf("with the %s token, %d requests caused %d reads, want at most %d", token, requests, reads, allowed)
		}
	}
}
