package web

import (
	"html"
	"math/rand/v2"
	"net/url"
	"os/exec"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/route"
)

// repaired returns what link.js makes of each query string or fragment.
func repaired(t *testing.T, links []string) []string {
	t.Helper()
	const base = "https://example.org/v1/"
	cmd := exec.Command("node", "testdata/link.mjs")
	for _, link := range links {
		cmd.Args = append(cmd.Args, base+link)
	}
	out, err := cmd.CombinedOutput()
	lines := strings.Split(strings.TrimSuffix(strings.ReplaceAll(string(out), base, ""), "\n"), "\n")
	if err != nil || len(lines) != len(links) {
		t.Fatalf("node: %v\n%s", err, out)
	}
	return lines
}

func TestDamagedLinksAreRepaired(t *testing.T) {
	var links, wants []string
	for want, damaged := range map[string][]string{
		"#s=x&step=4": {
			"#s=x&amp;step=4", "#s=x&amp;amp;step=4", "#s=x&#38;step=4", "#s=x&amp%3Bstep=4", "#s%3Dx%26step%3D4", "#s=x%26step=4",
			"#s%253Dx%2526step%253D4", "#%23s=x&step=4", "?s=x&step=4", "#?s=x&step=4", "?s=x#step=4", "?s=x&amp;step=4).",
			"#s=x&step=4.", "#s=x&step=4)", "#s=x&step=4。", "#s=x&step=4”，", `#s=x&step=4">`, "#s=x&step=4]", "#s=x&step=4%20",
		},
		"#embed&s=1.2":         {"#embed&amp;s=1.2", "#embed%26s%3D1.2", "#embed&s=1.2."},
		"#iq=ab-_":             {"#iq=ab-_."},
		"#z=Add(a)":            {"#z=Add(a))."},
		"?childId=c#embed&s=x": {"?embed&s=x&childId=c"},
		"#z=Add+%22a%26b%22":   nil,
		"#src=a%3Fb%3D1%26c":   nil,
		"#p=x&x.key=a+%26+b":   nil,
		"#token=secret!":       nil,
		"?s=20#s=x":            nil,
		"?utm_source=a":        nil,
		"#s=%zz":               nil,
		"":                     nil,
	} {
		for _, link := range append(damaged, want) {
			links, wants = append(links, link), append(wants, want)
		}
	}
	for i, got := range repaired(t, links) {
		if got != wants[i] {
			t.Errorf("%s became %s, want %s", links[i], got, wants[i])
		}
	}
}

func TestRepairKeepsTheValuesOfALink(t *testing.T) {
	const seed = 1
	random := rand.New(rand.NewPCG(seed, 0))
	pieces := append(strings.Split("ab.,;:!?()[]'\"`<>&=#%+ 。）键", ""), "&amp;", "%26")
	var links []string
	var wants []route.Hash
	for range 100 {
		h := route.Hash{Page: "lesson", Lesson: "x", Step: 2}
		for range 1 + random.IntN(4) {
			h.Token += pieces[random.IntN(len(pieces))]
		}
		link := h.String()
		for _, form := range []string{link, html.EscapeString(link), "?" + link[1:], "#" + url.QueryEscape(link[1:]), link + ").", link + "。"} {
			links, wants = append(links, form), append(wants, h)
		}
	}
	for i, link := range repaired(t, links) {
		if got, problems := route.Parse(link); got != wants[i] || problems != nil {
			t.Errorf("seed %d: %s became %s, want %s", seed, links[i], link, wants[i])
		}
	}
}
