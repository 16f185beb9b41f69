package rawjson

import (
	"encoding/json"
	"slices"
	"testing"
)

func TestAStringEndsAtItsFirstUnescapedQuote(t *testing.T) {
	want := []string{``, `\`, `\\`, `"`, `\"`, `",]`, `a\",b\`}
	encoded, _ := json.Marshal(want)
	var got []string
	for _, element := range Elements(encoded) {
		got = append(got, Text(element))
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
