package serve

import (
	"context"
	"net"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
)

func TestATakenPortIsRecognisedOnEverySystem(t *testing.T) {
	stock := bind
	t.Cleanup(func() { bind = stock })
	for system, errno := range map[string]syscall.Errno{"Unix": syscall.EADDRINUSE, "Windows": 10048} {
		var tried []string
		bind = func(_ context.Context, _, address string) (net.Listener, error) {
			tried = append(tried, address)
			if len(tried) == 1 {
				return nil, &net.OpError{Op: "listen", Err: os.NewSyscallError("bind", errno)}
			}
			return nil, nil
		}
		_, err := address{host: "127.0.0.1", port: 8350, move: true}.listen(t.Context())
		if want := []string{"127.0.0.1:8350", "127.0.0.1:8351"}; err != nil || !slices.Equal(tried, want) {
			t.Errorf("%s: tried %v with the error %v, want %v", system, tried, err, want)
		}
	}
}

func TestTheLastLineSaysWhatToOpenWithoutASecret(t *testing.T) {
	t.Setenv("INFORMERSCOPE_TOKEN", "")
	for _, flag := range []string{"--open=false", "--token=blue-whale-42", "--class"} {
		printed, log := startedAloud(t, "--demo", "--listen", "127.0.0.1:0", flag)
		url, _, hasSecret := strings.Cut(printed[strings.Index(printed, "http"):], "#")
		status(t, url, "") // the server answers only after it has printed everything
		if hasSecret {
			url = "the http:// link above"
		}
		if want := "\nOpen " + url + " in your browser. Press Ctrl+C to stop.\n"; !strings.HasSuffix(log.String(), want) {
			t.Errorf("%s: the log does not end with %q:\n%s", flag, want, log)
		}
	}
}
