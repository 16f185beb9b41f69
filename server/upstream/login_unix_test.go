//go:build unix

package upstream

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

func TestAPipeIsNotReadAgain(t *testing.T) {
	h, s := newHome(t), newStrictServer(t, "nothing")
	pipe := filepath.Join(h.dir, "config")
	if err := syscall.Mkfifo(pipe, 0o600); err != nil {
		t.Fatal(err)
	}
	go os.WriteFile(pipe, []byte(kubeconfigOf(s.entry(""), "{token: old}")), 0o600)
	h.load(Options{})
	h.wantList("after the expiry", ErrNotRenewable)
}
