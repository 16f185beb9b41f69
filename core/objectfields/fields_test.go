package objectfields

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	kubeyaml "k8s.io/apimachinery/pkg/util/yaml"

	"github.com/informerscope/informerscope/core/cluster"
)

func read(t *testing.T, o *cluster.Object, path string) []string {
	t.Helper()
	f, err := parseField(path)
	if err != nil {
		t.Fatal(err)
	}
	values, err := f.Read(o)
	if err != nil {
		t.Fatal(err)
	}
	return values
}

func TestValuesStayText(t *testing.T) {
	for _, value := range strings.Fields(`1.10 010 0x1f 1e3 no on True true 7 12345678901234567890123 .inf 2026-01-02 "null" "~" "" <b>&amp; 订单：一`) {
		o := &cluster.Object{}
		Patch(o, "metadata:\n  labels:\n    on: "+value+"\n", "")
		Patch(o, "status: {phase: Running}", "")
		want := strings.Trim(value, `"`)
		for _, o := range []*cluster.Object{o, FromBody(o.Body)} {
			if got := read(t, o, ".metadata.labels.on"); !slices.Equal(got, []string{want}) || Labels(o)["on"] != want {
				t.Errorf("%s is read as %q", value, got)
			}
		}
	}
}

func TestPatchIsAMergePatch(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	var object func(depth int) string
	object = func(depth int) string {
		var members []string
		for _, key := range random.Perm(3)[:random.IntN(4)] {
			value := []string{"null", `"x"`, "1", `["a",{"b":2}]`, "[]"}[random.IntN(5)]
			if depth > 0 && random.IntN(2) == 0 {
				value = object(depth - 1)
			}
			members = append(members, fmt.Sprintf(`"k%d":%s`, key, value))
		}
		return "{" + strings.Join(members, ",") + "}"
	}
	o := &cluster.Object{Content: "{}"}
	for range 500 {
		before, patch := o.Content, object(2)
		want, err := jsonpatch.MergePatch([]byte(before), []byte(patch))
		Patch(o, patch, "")
		if err != nil || !jsonpatch.Equal(want, []byte(o.Content)) {
			t.Fatalf("%s with %s is %s, want %s (%v)", before, patch, o.Content, want, err)
		}
	}
}

func TestBadYAMLNamesItsLineAndACorrection(t *testing.T) {
	for _, c := range []struct {
		text   string
		line   int
		advice string
	}{
		{"spec:\n\tnodeName: n1\n", 2, "tabs"},
		{"spec:\n  a: 1\n b: 2\nstatus: {}\n", 3, "indent"},
		{"spec:\n  a: 1\n    b: 2\nstatus: {}\n", 3, "indent"},
		{"spec:\n  a: 1\n  b:2\n  c: 3\n", 3, "colon"},
		{"spec:\n  a: [1, 2\n  b: 2\nstatus: {}\n", 2, "bracket"},
		{"spec:\n  a: \"x\n  b: 2\nstatus: {}\n", 2, "quote"},
		{"spec:\n  a: x: y\n", 2, "quotes"},
		{"spec:\n  a: 1\n  a: 2\n", 3, "remove"},
		{"spec:\n  a: {b:c}\n", 2, "colon"},
		{"spec:\n  a: {b：c，d：e}\n", 2, "ASCII"},
		{"just words\n", 1, "colon"},
		{"a: 1\n---\nb: 2\n", 1, "own command"},
		{"kind: List\nitems: [{}]\n", 1, "own command"},
	} {
		err, _ := errors.AsType[*YAMLError](CheckYAML(c.text))
		if err == nil || err.Line != c.line || !strings.Contains(err.Advice, c.advice) {
			t.Errorf("%q: got %#v, want line %d and %q", c.text, err, c.line, c.advice)
		}
	}
}

func TestAliasesCannotExhaustMemory(t *testing.T) {
	text := "a0: &a0 [x]\n"
	for i := range 12 {
		text += fmt.Sprintf("a%d: &a%d [%s]\n", i+1, i+1, strings.Repeat(fmt.Sprintf("*a%d,", i), 9))
	}
	for _, text := range []string{text, "a: &a [*a]"} {
		if CheckYAML(text) == nil {
			t.Errorf("%.20q is accepted", text)
		}
	}
}

func TestTypedYAMLReadsLikeCleanYAML(t *testing.T) {
	const want = `{"spec":{"containers":[{"image":"nginx"}],"script":"a：b\n"}}`
	typed := "spec：\n\u00a0\u00a0containers：\n  -\u00a0image:\u00a0nginx\n  script: |\n    a：b\n"
	if got := FromBody(typed).Content; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestTransformDropsFieldsFromTheBodyToo(t *testing.T) {
	o := &cluster.Object{Name: "p"}
	Patch(o, "{metadata: {managedFields: [{manager: kubectl}]}, spec: {priority: 1}, status: {phase: Running}}", "n1")
	transform, err := ParseTransform("drop=.metadata.managedFields drop=.spec")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := transform.Apply(o); err != nil || o.Node != "" || o.Body != "metadata: {}\nstatus:\n  phase: Running\n" {
		t.Errorf("got %+v, %v", o, err)
	}
}

func TestValuesAreThoseOfKubectl(t *testing.T) {
	for _, text := range []string{
		"a: &a {b: 1, c: 1}\nd:\n  <<: *a\n  b: 2\n  e: '<<: x'\n", "a: &a {b: 1}\nc: &c {b: 2}\nd: {<<: [*a, *c]}\n", "a: &a {b: 1}\nd: {b: 2, <<: *a}\n",
		`{"a": "x\/y \ud83d\ude00 \\/ \\ud83d \ud83d \" \u0000\n"}`, "{\n\t\"a\":1\n}",
		"a: first\n  note：second\n", "a: \"first\n  note：second\"\n", "a:\n- b: 'first\n    note：second'\n- first\n  note：second\n", "a: | # text\n  note：second\n",
	} {
		want, err := kubeyaml.ToJSON([]byte(text))
		if got := FromBody(text).Content; err != nil || got != string(encode(decodeJSON(string(want)))) {
			t.Errorf("%q: got %s, want %s (%v)", text, got, want, err)
		}
	}
}
