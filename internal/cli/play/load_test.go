package play

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/text"
)

// restartLoad drains after 1,001 × 7 ms.
const restartLoad = "load: restart\nobjects: 1001\nreconcile: 7ms\nchange-at: 1s\n"

func TestPlayAnswersTheExampleLoad(t *testing.T) {
	for _, lang := range text.Langs() {
		code, stdout, stderr := command(t, "", "play", "../../../examples/load/polling.iq", "--lang", lang)
		if code != 0 || stderr != "" {
			t.Errorf("exit status %d: %s", code, stderr)
		}
		clitest.Golden(t, "load-"+lang+".txt", stdout)
	}
}

func TestPlayOfALoad(t *testing.T) {
	utf16 := "\xff\xfe" + strings.Join(strings.Split(restartLoad, ""), "\x00") + "\x00"
	for _, c := range []struct {
		source, flags string
		code          int
		want          string
	}{
		{restartLoad, "--all --no-color", 0, "Your change waits 6.007s Your change is done after 6.014s Every object reconciled after 7.007s"},
		{restartLoad + "qps: 5", "", 0, `Note: "qps" has no effect, because a reconcile makes no API calls.`},
		{utf16, "", 0, "Your change waits 6.007s"},
		{restartLoad, "--queue controller-runtime", 0, "Your change waits 1ms"},
		{restartLoad + "duration: 3s", "", 0, "Your change waits at least 2s Your change is done after at least 2s Every object reconciled after at least 3s"},
		{restartLoad + "title: a\x07b", "", 0, text.Visible("a\x07b")},
		{restartLoad + "workers: 0", "", 1, "stdin:5: workers must be"},
		{restartLoad + "worker: 2", "--lang zh", 1, "stdin:5: 未知的设置项"},
		{restartLoad, "--queue fifo", 2, "--queue must be one of client-go, priority"},
		{restartLoad, "--engine classic", 2, "--engine does not apply"},
		{restartLoad, "--trace a.json", 2, "--trace does not apply"},
		{restartLoad, "--code", 2, "--code does not apply"},
		{restartLoad, "--func Typed.Add", 2, "--func does not apply"},
	} {
		code, stdout, stderr := command(t, c.source, strings.Fields("play - "+c.flags)...)
		if got := strings.Join(strings.Fields(stdout+stderr), " "); code != c.code || !strings.Contains(got, c.want) {
			t.Errorf("%q %s: exit status %d, want %d and %q:\n%s%s", c.source, c.flags, code, c.code, c.want, stdout, stderr)
		}
	}
}
