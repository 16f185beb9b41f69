package input

import (
	"strings"
	"testing"
)

func TestFormat2IsRecognised(t *testing.T) {
	const head = `{"format":"informerscope-trace","version":`
	for _, c := range []struct {
		text      string
		recording bool
		want      string // the notices, or the error
	}{
		{head + "1}\n", false, ""},
		{bom + head + "2}\r\n[145]\r\n" + strings.Repeat("\x00", 2*sniffBytes), true, ""},
		{head + "2}\n[128]\n[14", true, "input.gap input.truncated"},
		{head + `2,"from":9}` + "\n[145]\n", true, "input.skipped"},
		{head + "3}\n", true, "trace: unsupported format version 3; this release reads versions 1 and 2"},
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
		if f.IsRecording() != c.recording || strings.Join(got, " ") != c.want {
			t.Errorf("%.70q: recording %v, %q; want %v, %q", c.text, f.IsRecording(), got, c.recording, c.want)
		}
	}
}
