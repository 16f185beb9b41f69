package history

import (
	"strings"
	"testing"
	"time"
)

func TestClassify(t *testing.T) {
	const date, later = `"2026-03-01T12:00:00Z"`, `"2026-03-01T12:01:00Z"`
	padding := strings.Repeat(" ", maxClassified)
	for _, c := range []struct {
		name, before, after string
		want                Pattern
	}{
		{"at", date, later, Timestamp},
		{"at", "", later, Progress},
		{"at", "", "1772366460", Progress},
		{"at", "1772366400", "1772366460", Timestamp},
		{"at", "1600000000", "1600000060", Progress},
		{"log", date + strings.Repeat("x", maxClassified) + date, later + strings.Repeat("x", maxClassified) + later, Progress},
		{"id", `"x7k2p9qz"`, `"m4w8n1rt"`, Hash},
		{"id", `"abcdef12"`, `"fedcba34"`, Hash},
		{"id", `"abcdefghij1klmnopqrstuv"`, `"zyxwvutsrq2ponmlkjihgfe"`, Hash},
		{"id", `"abcdefghijklmnopqrstuvw"`, `"zyxwvutsrqponmlkjihgfed"`, Progress},
		{"pod", `"replica12"`, `"replica13"`, Progress},
		{"pod", `"web1main"`, `"web2main"`, Progress},
		{"total", "12345678", "12345679", Progress},
		{"file", `"/backups/Daily/Part1/Users"`, `"/backups/Daily/Part2/Users"`, Progress},
		{"retries", "1", "2", Progress},
		{"lastAttempt", `"failed"`, `"done"`, Progress},
		{"retries", "1", "", Progress},
		{"id", `"x7k2p9qz"`, `"m4w8n1rt5v"`, Hash},
		{"id", `"x7k2p9qz a1b2c3d4"`, `"password a1b2c3d4"`, Hash},
		{"log", "x7k2p9qz" + padding + "x7k2p9qz", "m4w8n1rt" + padding + "m4w8n1rt", Progress},
		{"limits", `"min: 1 max: 2"`, `"min: 2 max: 1"`, Progress},
		{"file", `"2026-03-01T12:00:00Z\na\nb"`, `"2026-03-01T12:01:00Z\nb\na"`, Order},
		{"file", `"2026-03-01T12:00:00Z\na\nb\n` + padding + `"`, `"2026-03-01T12:01:00Z\nb\na\n` + padding + `"`, Progress},
		{"ranking", `"2026-03-01T12:00:00Z,a,b"`, `"2026-03-01T12:01:00Z,b,a"`, Progress},
	} {
		value := func(s string) []byte { return append([]byte(nil), s...) }
		e := edit{path: []segment{{name: c.name}}, before: value(c.before), after: value(c.after)}
		if got := classify(e, nil, Sample{At: time.Date(2026, 3, 1, 12, 1, 0, 0, time.UTC)}); got != c.want {
			t.Errorf("%s from %.40s to %.40s is %s, want %s", c.name, c.before, c.after, got.String(), c.want.String())
		}
	}
}

func TestALongValueIsShownFromItsFirstDifference(t *testing.T) {
	long := strings.Repeat("调", 100)
	for _, c := range []struct{ before, after, want string }{
		{long[:90] + "a", long[:90] + "b", long[:90] + "b"},
		{long + "a", long + "b", "…" + long[:42] + "b"},
		{"a" + long, "bbb" + long, "bbb" + long[:156] + "…"},
	} {
		if _, got := shorten(c.before, c.after, commonPrefix(c.before, c.after)); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestATimestampIsNotComparedWithAnUnknownTime(t *testing.T) {
	before, after := []byte("2026-03-01T12:00:00Z"), []byte("2026-03-01T12:01:00Z")
	for _, c := range []struct{ previous, current, want bool }{{false, false, false}, {true, false, true}, {false, true, true}} {
		if got := followsClock(before, after, []Sample{{Untimed: c.previous}}, Sample{Untimed: c.current}); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}

func TestOnlyTheImageOfAContainerIsAnImage(t *testing.T) {
	for path, want := range map[string]bool{"containers.app.image": true, "containers.app.args": false, "pages.home.image": false} {
		var e edit
		for name := range strings.SplitSeq(path, ".") {
			e.path = append(e.path, segment{name: name})
		}
		if got := e.isImage(); got != want {
			t.Errorf("%s: got %t", path, got)
		}
	}
}

func TestACertificateCanBePlainOrEncoded(t *testing.T) {
	for value, want := range map[string]bool{`"-----BEGIN CERTIFICATE`: true, `"LS0tLS1CRUdJTiBDRVJU`: true, `"-----BEGIN PUBLIC KEY`: false} {
		if got := isCertificate([]byte(value)); got != want {
			t.Errorf("%s: got %t", value, got)
		}
	}
}

func TestAnAbsentValueIsNoNumber(t *testing.T) {
	if isNumber(nil) {
		t.Error("got a number")
	}
}

func TestClipAcceptsInvalidUTF8(t *testing.T) {
	if got := Clip("\x80\x80\x80", 2); got != "…" {
		t.Errorf("got %q", got)
	}
}
