package charset

import (
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

func saved(t *testing.T, e encoding.Encoding, text string) []byte {
	t.Helper()
	data, err := e.NewEncoder().Bytes([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func TestAMarkDecides(t *testing.T) {
	for _, text := range []string{"a", "Add 茶\r\n\ufffd 🍵\n", strings.Repeat("队列\n", 5000)} {
		for _, e := range []encoding.Encoding{unicode.UTF8, unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM)} {
			data := saved(t, e, text)
			if got, err := Decode(data); got != text || err != nil {
				t.Errorf("%v: got %.20q and %v, want %.20q", e, got, err, text)
			}
			if got, err := io.ReadAll(NewReader(iotest.OneByteReader(strings.NewReader(string(data))))); string(got) != text || err != nil {
				t.Errorf("%v: a slow stream gives %.20q and %v", e, got, err)
			}
			if got := HasMark(data); got != (e != unicode.UTF8) {
				t.Errorf("%v: HasMark(%.20q) is %t", e, text, got)
			}
		}
	}
}

func TestAnythingElseNamesItsLine(t *testing.T) {
	for _, c := range []struct {
		data []byte
		line int
	}{
		{saved(t, charmap.Windows1252, "one\ncafé\nend"), 2},
		{saved(t, simplifiedchinese.GBK, "one\n工作\nend"), 2},
		{[]byte(Mark + "one\n\xff\nend"), 2},
		{saved(t, unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), "one\n\nend"), 1},
		{saved(t, utf32.UTF32(utf32.LittleEndian, utf32.UseBOM), "one\n\nend"), 1},
		{saved(t, utf32.UTF32(utf32.BigEndian, utf32.UseBOM), "one\n\nend"), 1},
	} {
		legible, err := Decode(c.data)
		if err == nil || err.Line != c.line || !strings.HasPrefix(legible, "one\n") || !strings.HasSuffix(legible, "\nend") {
			t.Errorf("%q: got %q and %v, want an error in line %d", c.data, legible, err, c.line)
		}
	}
}
