package analyze

import (
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestOnlyAPartOfAWatchSaysThatItWasCut(t *testing.T) {
	for _, timed := range []bool{true, false} {
		watch := synthetic.Watch(timed)
		fight := regexp.MustCompile(`(?m)^.*"Deployment".*\n`).FindAllString(watch, 20)
		_, part, _ := run(t, watch, "export", "-", "--finding", "1", "-o", "-")
		for _, c := range []struct {
			name, watch, flag string
			want              bool
		}{
			{"all of the time", watch, "--since=0s", false},
			{"the last minute", watch, "--since=-1m", true},
			{"one object", watch, "--key=deployment/web", true},
			{"a fight and nothing else", strings.Join(fight, ""), "--finding=1", false},
			{"all of a cut", part, "--since=0s", true},
		} {
			_, file, stderr := run(t, c.watch, "export", "-", c.flag, "-o", "-")
			_, report, _ := run(t, file, "analyze", "-")
			if strings.Contains(report, "cut of a longer watch") != c.want || len(findingLines(report)) == 0 {
				t.Errorf("timed=%t, %s: want cut=%t:\n%s%s", timed, c.name, c.want, report, stderr)
			}
		}
	}
}

func TestMalformedTimestampsAreReported(t *testing.T) {
	const notice = "Ignored timestamps that are not in RFC 3339 format, such as "
	for _, c := range []struct{ pattern, replacement, want string }{
		{`,"time":"[^"]*","object"`, `,"time":"2026-01-02 03:04:05","object"`, `"2026-01-02 03:04:05", in: time.`},
		{`,"time":"[^"]*","informerscope"`, `,"time":1767323045,"informerscope"`, `1767323045, in: time.`},
		{`"time":"([^"]*)Z","fieldsV1"`, `"time":"$1","fieldsV1"`, `"2026-01-02T03:04:05", in: metadata.managedFields[].time.`},
		{`Timestamp":"[^"]*"`, `Timestamp":"today"`, `"today", in: metadata.deletionTimestamp, metadata.creationTimestamp.`},
		{`Timestamp":"[^"]*"`, `Timestamp":null`, ""},
		{`:05Z"`, `:05.5+00:00"`, ""},
	} {
		watch := regexp.MustCompile(c.pattern).ReplaceAllString(synthetic.Watch(true), c.replacement)
		_, copied, _ := run(t, watch, "export", "-", "-o", "-")
		for _, file := range []string{watch, copied} {
			_, report, stderr := run(t, file, "analyze", "-")
			if got := strings.Count(report, notice+c.want); got != min(len(c.want), 1) || len(findingLines(report)) == 0 {
				t.Errorf("%s: got %d notices with %q:\n%s%s", c.replacement, got, c.want, report, stderr)
			}
		}
	}
}
