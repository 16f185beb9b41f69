package serve

import (
	"bytes"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/launch"
)

// A browser that nobody would see is not started.
func TestABrowserIsStartedWhereItIsSeen(t *testing.T) {
	for _, c := range []struct {
		goos string
		env  map[string]string
		want bool
	}{
		{"linux", map[string]string{"DISPLAY": ":0"}, true},
		{"freebsd", map[string]string{"WAYLAND_DISPLAY": "wayland-0"}, true},
		{"linux", nil, false},
		{"linux", map[string]string{"DISPLAY": "localhost:10.0", "SSH_CONNECTION": "192.0.2.1 5 192.0.2.2 22"}, false},
		{"darwin", nil, true},
		{"darwin", map[string]string{"SSH_CONNECTION": "192.0.2.1 5 192.0.2.2 22"}, false},
		{"windows", nil, true},
	} {
		if got := launch.OnDesktop(c.goos, func(name string) string { return c.env[name] }); got != c.want {
			t.Errorf("on %s with %v = %t, want %t", c.goos, c.env, got, c.want)
		}
	}
}

func TestOpenIsOffWhereNoTerminalIs(t *testing.T) {
	t.Setenv("DISPLAY", ":0")
	for args, want := range map[string]bool{"": false, "--open": true, "--open=false": false} {
		cmd := Command("dev", Page{})
		if err := cmd.ParseFlags(strings.Fields(args)); err != nil {
			t.Fatal(err)
		}
		if got := launch.Wanted(cmd, &bytes.Buffer{}); got != want {
			t.Errorf("into a pipe with %q = %t, want %t", args, got, want)
		}
	}
}
