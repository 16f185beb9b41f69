package upstream

import (
	"context"
	"errors"
	"net"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"
)

func TestRequestsPerSecond(t *testing.T) {
	const config = `{"current-context":"c","contexts":[{"name":"c","context":{"cluster":"c"}}],"clusters":[{"name":"c","cluster":{"server":"http://127.0.0.1"}}]}`
	file := filepath.Join(t.TempDir(), "config")
	if err := os.WriteFile(file, []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	refuse := func(context.Context, string, string) (net.Conn, error) { return nil, errors.New("refused") }
	c, err := Load(Options{Kubeconfig: file, RequestsPerSecond: 2, Dial: refuse})
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		for range 6 {
			_, _, _ = c.Discover(t.Context()) // it fails after one request
		}
		if took := time.Since(start); took != 2*time.Second {
			t.Errorf("six requests took %s", took)
		}
	})
}
