//go:build versions

package versions

import "testing"

func TestDirectCallsMatchOtherVersions(t *testing.T) {
	for _, v := range []Version{"v0.32.13", "v0.33.13"} {
		t.Run(string(v), func(t *testing.T) {
			o, err := Start(t.Context(), v)
			if err != nil {
				t.Fatal(err)
			}
			defer o.Close()
			compareRandomCalls(t, o, 20)
			checkRemovedCalls(t, o)
		})
	}
}
