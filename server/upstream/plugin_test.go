package upstream

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/klog/v2"

	"github.com/informerscope/informerscope/server/execplugin"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
)

const (
	// pluginFile is the variable that makes this program a plugin. It names a file that says what to do.
	pluginFile = "INFORMERSCOPE_TEST_PLUGIN"
	secret     = "hunter2"
)

func TestMain(m *testing.M) {
	file := os.Getenv(pluginFile)
	if file == "" {
		os.Exit(m.Run())
	}
	const credential = `{"apiVersion":"client.authentication.k8s.io/v1","kind":"ExecCredential","status":{"token":%q}}`
	content, _ := os.ReadFile(file)
	switch does, token, _ := strings.Cut(string(content), " "); does {
	case "works":
		fmt.Printf(credential, secret)
	case "token":
		fmt.Printf(credential, token)
	case "fails":
		fmt.Println(secret)
		os.Exit(1)
	case "babbles": // client-go's error quotes the kind
		fmt.Printf(`{"apiVersion":"v1","kind":%q}`, secret)
	case "asks":
		if _, err := fmt.Scanln(new(string)); err != nil {
			os.Exit(3)
		}
	case "hangs":
		for range 6000 { // until the test removes its directory
			if _, err := os.Stat(file); err != nil {
				return
			}
			time.Sleep(10 * time.Millisecond)
		}
		_ = os.Remove(file) // tells the test that it waited for the plugin
	}
}

// pluginCluster is a cluster whose kubeconfig has an exec credential plugin.
type pluginCluster struct {
	*Cluster
	log      *bytes.Buffer
	file     string
	status   atomic.Int64 // of every response
	requests atomic.Int64
}

func (c *pluginCluster) tell(t *testing.T, does string) {
	t.Helper()
	if err := os.WriteFile(c.file, []byte(does), 0o600); err != nil {
		t.Fatal(err)
	}
}

// withPlugin loads a pluginCluster. An empty command is this program.
func withPlugin(t *testing.T, command, does, mode string, o Options) *pluginCluster {
	t.Helper()
	c := &pluginCluster{file: filepath.Join(t.TempDir(), "does")}
	c.tell(t, does)
	c.status.Store(http.StatusOK)
	s := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		c.requests.Add(1)
		answer(w, int(c.status.Load()), `{"metadata":{"resourceVersion":"5"},"items":[]}`)
	}))
	t.Cleanup(s.Close)
	if command == "" {
		command = os.Args[0]
	}
	const user = `{exec: {apiVersion: client.authentication.k8s.io/v1, command: %q, env: [{name: %s, value: %q}], interactiveMode: %s, installHint: "one\n\ttwo\e"}}`
	c.Cluster, c.log = loadAt(t, s, fmt.Sprintf(user, command, pluginFile, c.file, mode), o)
	return c
}

func (c *pluginCluster) list(ctx context.Context) error {
	_, err := c.List(ctx, pods, hub.ListFrom{})
	return err
}

func TestAPluginsFailureIsNotBlamedOnTheServer(t *testing.T) {
	const hint = "one\n\ttwoU+001B"
	for _, row := range []struct {
		command, does, mode string
		want                *gate.Problem
		cause, hint         string
	}{
		{"", "fails", "IfAvailable", execplugin.ErrFailed, "exited with status 1", ""},
		{"", "asks", "IfAvailable", execplugin.ErrFailed, "exited with status 3", ""},
		{"", "babbles", "Never", execplugin.ErrFailed, "did not print a valid ExecCredential", ""},
		{"", "works", "Always", execplugin.ErrPrompt, "needs a prompt", ""},
		{"informerscope-no-such-plugin", "", "Never", execplugin.ErrMissing, "is not installed", hint},
		{filepath.Join(t.TempDir(), "none"), "", "Never", execplugin.ErrMissing, "is not installed", hint},
	} {
		var atStart error
		c := withPlugin(t, row.command, row.does, row.mode, Options{SignIn: func(_ string, run func() error) error {
			atStart = run() // go test gives it no terminal
			return nil
		}})
		failure, ok := errors.AsType[*execplugin.Error](atStart)
		if !ok || failure.Problem != row.want || !strings.Contains(failure.Summary, row.cause) || failure.Hint != row.hint {
			t.Fatalf("%+v: the error at the start is %q", row, atStart)
		}
		if err := c.list(t.Context()); err != row.want || !strings.Contains(c.log.String(), row.cause) {
			t.Errorf("%+v: List() = %v, log: %s", row, err, c.log)
		}
		if _ = c.list(t.Context()); strings.Count(c.log.String(), row.cause) != 1 {
			t.Errorf("%+v: the same failure is logged again: %s", row, c.log)
		}
		info, _ := json.Marshal(c.Info(t.Context()))
		said := string(info) + c.log.String() + atStart.Error()
		if strings.Contains(said, secret) || strings.Contains(said, "API server") || c.requests.Load() > 0 {
			t.Errorf("%+v: %d requests, and the plugin is quoted or the server is blamed: %s", row, c.requests.Load(), said)
		}
	}
}

func TestSignInGetsTheCredentialsOfLaterRequests(t *testing.T) {
	c := withPlugin(t, "", "works", "IfAvailable", Options{SignIn: func(_ string, run func() error) error { return run() }})
	c.tell(t, "fails")
	if err := c.list(t.Context()); err != nil {
		t.Errorf("List() = %v, so the plugin ran again", err)
	}
}

func TestATokenTakesPrecedenceOverAPlugin(t *testing.T) {
	s := httptest.NewTLSServer(http.NotFoundHandler())
	defer s.Close()
	const user = "{token: t, exec: {apiVersion: client.authentication.k8s.io/v1, command: none, interactiveMode: Never}}"
	loadAt(t, s, user, Options{SignIn: func(string, func() error) error { return errors.New("the plugin was run") }})
}

func TestAFailedRefreshIsLoggedWithoutThePluginsOutput(t *testing.T) {
	c := withPlugin(t, "", "works", "Never", Options{SignIn: func(_ string, run func() error) error { return run() }})
	var logged bytes.Buffer
	defer klog.CaptureState().Restore()
	klog.LogToStderr(false)
	klog.SetOutput(&logged)
	c.tell(t, "babbles")
	c.status.Store(http.StatusUnauthorized)
	if err := c.list(t.Context()); err != gate.ErrCredentials {
		t.Errorf("List() = %v", err)
	}
	if got := logged.String(); strings.Contains(got, secret) || !strings.Contains(got, "did not print a valid ExecCredential") {
		t.Errorf("client-go logged %q", got)
	}
}

func TestRequestsDoNotWaitForAPluginThatHangs(t *testing.T) {
	c := withPlugin(t, "", "hangs", "Never", Options{RequestTimeout: 50 * time.Millisecond})
	for range 3 { // the later ones wait for the first one's plugin
		if err := c.list(t.Context()); err != execplugin.ErrRunning {
			t.Errorf("List() = %v", err)
		}
	}
	if _, err := c.Watch(t.Context(), pods, "5"); err != execplugin.ErrRunning {
		t.Errorf("Watch() = %v", err)
	}
	if _, err := os.Stat(c.file); err != nil {
		t.Error("the requests waited for the plugin to exit")
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := c.list(ctx); !errors.Is(err, context.Canceled) {
		t.Errorf("a cancelled List() = %v", err)
	}
}

func TestRequestsDoNotWaitForARefreshThatHangs(t *testing.T) {
	c := withPlugin(t, "", "works", "Never", Options{RequestTimeout: time.Second})
	if err := c.login.current.Load().plugin.SignIn(); err != nil {
		t.Fatal(err)
	}
	c.tell(t, "hangs")
	c.status.Store(http.StatusUnauthorized)
	if err := c.list(t.Context()); err != execplugin.ErrRunning {
		t.Errorf("List() = %v", err)
	}
	if _, err := os.Stat(c.file); err != nil {
		t.Error("the request waited for the plugin to exit")
	}
}
