package watchdelay

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"
)

type bytewise string

func (s bytewise) RoundTrip(*http.Request) (*http.Response, error) {
	return &http.Response{Body: io.NopCloser(iotest.OneByteReader(strings.NewReader(string(s))))}, nil
}

func TestOnlyWatchesAreDelayedAndDelaysDoNotAddUp(t *testing.T) {
	for url, want := range map[string]time.Duration{"/api/v1/pods?watch=true": time.Second, "/api/v1/pods": 0, "/api/v1/nodes?watch=true": 0} {
		synctest.Test(t, func(t *testing.T) {
			start := time.Now()
			resp, err := Transport{bytewise("events"), "pods", time.Second}.RoundTrip(httptest.NewRequest("GET", url, nil))
			if err != nil {
				t.Fatal(err)
			}
			defer resp.Body.Close()
			body, err := io.ReadAll(resp.Body)
			if took := time.Since(start); err != nil || string(body) != "events" || took != want {
				t.Errorf("%s: got %q, %v after %v; want it after %v", url, body, err, took, want)
			}
		})
	}
}
