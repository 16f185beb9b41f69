package input

import (
	"strings"
	"testing"
)

func TestATraceSaysWhatItLacks(t *testing.T) {
	const head = `{"format":"informerscope-trace","version":`
	for _, c := range []struct {
		text string
		want string // the notices, or the error
	}{
		{head + "1}\n", ""},
		{"\ufeff" + head + "2}\r\n[145]\r\n" + strings.Repeat("\x00", 2*sniffBytes), ""},
		{head + "2}\n[128]\n[14", "input.gap input.truncated"},
		{head + `2,"from":9}` + "\n[145]\n", "input.skipped"},
		{head + "3}\n", "trace: unsupported format version 3; this release reads versions 1 and 2"},
	} {
		f, err := Open(strings.NewReader(c.text), MaxCLI)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		if read, err := f.Trace(); err != nil {
			got = append(got, err.Error())
		} else {
			for _, notice := range read.Notices {
				got = append(got, notice.Key)
			}
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%.70q: got %q, want %q", c.text, got, c.want)
		}
	}
}
