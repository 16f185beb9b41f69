package input

import (
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"sigs.k8s.io/yaml"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
	"github.com/informerscope/informerscope/internal/text/pasted"
)

// lookalikes are strings that the reader would remove or report outside an object.
var lookalikes = []string{
	"# Usage\n\n```sh\n$ kubectl get pods\nWarning: old\n...\n```\n---\napiVersion: v1\nkind: Pod\n> quoted\n~~~\n",
	"Error from server (Forbidden): no\n<snip>\n\u00a0me@host:~$ \n", "\x1b[31mred\x1b[0m", "...", "```", "<omitted>", "} $ x",
	strings.Repeat("word ... ``` $ ", 30) + "...",
}

func pick[T any](random *rand.Rand, all ...T) T { return all[random.IntN(len(all))] }

// randomOutput returns the lines of one command's output, and the JSON of the objects in it.
func randomOutput(random *rand.Rand) (lines, objects []string) {
	for range 1 + random.IntN(2) {
		text := pick(random, lookalikes...)
		objects = append(objects, string(must(json.Marshal(map[string]any{
			"padding":    strings.Repeat("x", pick(random, 1, 1, 1, 1, 1, random.IntN(70<<10))),
			"apiVersion": "v1", "kind": "Thing", "metadata": map[string]any{"name": fmt.Sprint("t", random.Int())},
			pick(random, "addressType", "data", "type"): pick[any](random, text, []string{text}, map[string]any{"README.md": text}),
		}))))
	}
	document := list(objects...)
	if len(objects) == 1 {
		document = pick(random, objects[0], event("MODIFIED", objects[0]))
	}
	text := pick(random, document+"\n", indented(document), string(must(yaml.JSONToYAML([]byte(document)))))
	return strings.Split(strings.TrimSuffix(text, "\n"), "\n"), objects
}

var firstWord = regexp.MustCompile(`^\W*\w+`)

// decorate returns an output as somebody could paste it.
func decorate(random *rand.Rand, lines []string) []string {
	sometimes := func() bool { return random.IntN(3) == 0 }
	around := func(before, after string) { lines = strings.Split(before+strings.Join(lines, "\n")+after, "\n") }
	each := func(edit func(string) string) {
		for i := range lines {
			lines[i] = edit(lines[i])
		}
	}
	if sometimes() {
		lines = slices.Insert(lines, random.IntN(len(lines)+1), pick(random, "Warning: v1 Thing is deprecated: use v2",
			`E0102 03:04:05.000000   1 memcache.go:1] "Unhandled Error" err="no metrics"`))
	}
	if sometimes() {
		each(func(line string) string { return firstWord.ReplaceAllString(line, "\x1b[1;36m$0\x1b(B\x1b[m") })
	}
	hasPrompt := random.IntN(2) == 0
	if hasPrompt {
		prompt := pick(random, "$ ", "# ", "% ", "> ", "me@host:~/shop$ ", "[root@node-1 ~]# ", "me@mac shop % ", "me@host ~/s (main)> ",
			`PS C:\Users\me> `, `C:\>`, "➜  shop git:(main) ✗ ", "\nshop on main\n❯ ", "┌──(me㉿host)-[~]\n└─$ ", "bash-5.2$ ", "(venv) mac:shop me$ ",
			"[10:32:01] me@host:~$ ", "\x1b]0;me: ~\a\x1b[32mme\x1b[0m $ ")
		other := pick(random, "", prompt+"kubectl get pods\nNAME   READY\nweb    0/1\n", prompt+"k logs web\n"+`{"level":"info","msg":"hi"}`+"\n",
			prompt+"kubectl describe pod web\nName:         web\nAnnotations:  last-applied:\n                "+pod("web", 1)+"\nStatus:       Running\n")
		command := pick(random, "kubectl get things", "k get things \\\n  -n shop \\\n> -o yaml", "cat things")
		around(other+prompt+command+"\n", pick(random, "", "\n"+prompt, "\n^C"))
	}
	if random.IntN(2) == 0 {
		fence := pick(random, "```", "~~~", "````")
		around(fence+pick(random, "", "yaml", " console")+"\n", "\n"+fence)
	}
	if sometimes() {
		margin := pick(random, "  ", "    ", "\t", "> ", "> > ", "   > ")
		each(func(line string) string { return margin + line })
		hasPrompt = false
	}
	if !hasPrompt || sometimes() {
		around(pick(random, "\nHere is the output:\n", "\n输出如下：\n\n", "\n### What happened?\n\n1. I ran it.\n\n", "\nOutput:\n\n", "\n<details><summary>YAML</summary>\n\n"),
			pick(random, "", "\n\nThanks!", "\n请问为什么？", "\n\n</details>", "\n\nEnvironment:\n- Kubernetes version: 1.34\n- OS: Linux"))
	}
	return lines
}

// contents returns the JSON of each object with sorted keys, and then the notices or the error.
func contents(r io.Reader) (all []string) {
	f := must(Open(r, MaxCLI))
	if !f.IsWatch() {
		return []string{string(f.kind)}
	}
	err := f.Watch(func(e watchfile.Entry) {
		var object any
		if json.Unmarshal(e.Object.JSON(), &object) == nil {
			all = append(all, string(must(json.Marshal(object))))
		}
	})
	if err != nil || f.Notices != nil {
		all = append(all, fmt.Sprint(err, f.Notices))
	}
	return all
}

func TestAPasteHasTheObjectsOfTheCleanOutput(t *testing.T) {
	for seed := range uint64(500) {
		random := rand.New(rand.NewPCG(seed, 0))
		var lines, want []string
		for range 1 + random.IntN(3) {
			output, objects := randomOutput(random)
			lines, want = append(lines, decorate(random, output)...), append(want, objects...)
		}
		text := strings.Join(lines, pick(random, "\n", "\r\n")) + "\n"
		if got := contents(iotest.HalfReader(strings.NewReader(text))); !slices.Equal(got, want) {
			t.Fatalf("seed %d:\ngot  %.300q\nwant %.300q\n%s", seed, got, want, strings.ReplaceAll(text, "xxxxxxxx", ""))
		}
	}
}

func yamlPod(name string) string {
	return "apiVersion: v1\nkind: Pod\nmetadata:\n  name: " + name + "\n"
}

func TestAPasteNamesWhatItLacks(t *testing.T) {
	a, b := yamlPod("a"), yamlPod("b")
	const refusal = "Error from server (Forbidden): no"
	for _, c := range [][2]string{
		{"$ kubectl get pods,jobs\n" + a + refusal, "a damaged input.failure line 6 why " + refusal},
		{"```\n" + a + "```\n> " + refusal, "a damaged input.failure line 7"},
		{"$ kubectl get pods\n" + refusal, "Line 2 is an error"},
		{indented(list()) + refusal, "Line 6 is an error"},
		{a + "...\nstatus: {}\n", "a damaged input.elision line 5"},
		{"---\n" + a + "...\nstatus: {}\n", "a damaged input.elision line 6"},
		{"```\n" + a + "...\n```", "a damaged input.elision line 6"},
		{a + "spec:\n  ...\n", "a damaged input.elision line 6"},
		{a + "  # ...\n", "a damaged input.elision line 5"},
		{a + "status: {...}\n", "a damaged input.elision line 5"},
		{a + "<snip>\n", "a damaged input.elision line 5"},
		{a + "rest omitted\n", "a damaged input.elision line 5"},
		{a + "（以下省略）\n", "a damaged input.elision line 5"},
		{strings.Replace(indented(pod("a", 1)), "\n", "\n    ...\n", 1), "a damaged input.elision line 2"},
		{"```\n" + a + "```\nand\n```\nstatus:\n  phase: Failed\n```", "a damaged input.unclear line 9"},
		{"See:\n 1  apiVersion: v1\n 2  kind: Pod\n", "Line 2 seems to be part of an object"},
		{"  apiVersion: v1\n  kind: Pod\n  metadata: {name: a}\ntype: x\n", "a damaged input.unclear line 4"},
		{"Look here:\n\n```\n" + a + "  uid: x: y\n```", "invalid YAML in the document that starts on line 4: yaml: line 8:"},
		{a + "\nthis is odd\n\n  uid: x\n", "invalid YAML"},
		{"```\n" + pod("a", 1)[:40] + "\n```\n" + b, "b damaged input.damaged n 1 line 2"},
		{"ning\n  phase: Failed\n---\n" + b, "b damaged input.damaged n 1 line 3"},
		{"    },\n" + indented(pod("a", 1)), "a damaged input.damaged n 1 line 1"},
		{a + "---\n" + b + "sta", "a damaged input.cut"},
		{a + "spec: {<<: {x: 1}, x: 2, x: 3}\n", "invalid YAML"},
	} {
		if got := entries(c[0]); !strings.HasPrefix(got, c[1]) {
			t.Errorf("got %q, want %q:\n%s", got, c[1], c[0])
		}
	}
}

func TestUnusualPastesLoseNothing(t *testing.T) {
	a := yamlPod("a")
	for _, text := range []string{
		strings.ReplaceAll(a, "\n", "\n    "), "    " + a, strings.ReplaceAll(a, "  ", "\u00a0 "), "output:\n" + a, strings.ReplaceAll(a, " ", "\u00a0"),
		pod("a", 1) + "me@host:~$ ", "$ kubectl apply -f - <<EOF\n" + a + "EOF\npod/a created\n", "```\n" + a + "  ```\n",
		"```\n" + strings.Repeat("a line of a log\n", 5000) + "```\n" + a, "```yaml\nreplicas: 2\n```\n" + a,
		"{code:yaml}\n" + a + "{code}\n", "See:\n{noformat}\n" + indented(pod("a", 1)) + "{noformat}\n",
	} {
		if got := entries(text); got != "a" {
			t.Errorf("got %q:\n%.300s", got, text)
		}
	}
}

func TestValidYAMLIsReadAsKubectlReadsIt(t *testing.T) {
	a := yamlPod("a")
	for _, text := range []string{
		"%YAML 1.1\n---\n" + a + "...\n", a + "# kubectl apply -f pod.yaml\n# This field can be omitted\nspec: {}\n", a + "Extra: 1\n",
		"Extra: 1\n" + a, a + "\nExtra:\n  b: 1\n", a + "verbs:\n\n- get\n\n- omitted\n", a + "note: \"one\ntwo\"\nz: 1\n", a + "args: [\n  a,\n]\n",
		a + "x: &x {a: 1, b: 1}\nspec:\n  <<: *x\n  a: 2\n  note: '<<: y'\n", strings.ReplaceAll("# a\n"+a, "\n", "\r"),
		a + "spec:\n  a:\n    \"one\n    ...\n    two\"\n  b: &b |\n    ```\n    ...\n  Truncated: true\n  c:\n    omitted\n",
	} {
		want := []string{string(must(yaml.YAMLToJSON([]byte(text))))}
		if got := contents(strings.NewReader(text)); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAnEllipsisCanBeData(t *testing.T) {
	for _, spec := range []string{
		"args:\n  - echo\n  - …", "args:\n    - ...\n    - x", "command: # why\n  # a: b\n  - ...", "marks:\n  - ……\n  - ⋮\n  - ..",
		"paths:\n  - ../..\n  - ./...", "rows:\n  - - …", "args: [echo, …]", "a: …", "a: wait...", "…: a", "args:\n  - 'a: b'\n  - …\n  - 'c: d'",
		"env:\n  - name: a\n    value: ...", "data:\n    a: b\n    c: ...", "args:\n  - |\n    a: b\n    …\n  - …", "c:\n  - args:\n    - …\n  - name: b",
		"args:\n  - '{\"a\": 1}'\n  - …", "args: [\n    a,\n    …,\n    b]", "message:\n    …", "args: &a\n  - …",
	} {
		text := yamlPod("a") + "spec:\n  " + spec + "\n"
		want := []string{string(must(yaml.YAMLToJSON([]byte(text))))}
		if got := contents(strings.NewReader(text)); !slices.Equal(got, want) || entries(text) != "a" {
			t.Errorf("got %q (%s), want %q", got, entries(text), want)
		}
	}
	for _, spec := range []string{
		"conditions:\n  - …", "parts:\n  - name: a\n  - …", "parts:\n  - …\n  - name: a", "parts:\n  - args:\n    - a\n  - …",
		"hosts:\n  - a\n  - ...", "args:\n  - a\n  …", "data:\n    a: b\n  template: ...", "args: [...]", "data:\n    …", "args:\n    - a\n    ...",
	} {
		if got := entries(yamlPod("a") + "spec:\n  " + spec + "\n"); !strings.HasPrefix(got, "a damaged input.elision") {
			t.Errorf("%q: %s", spec, got)
		}
	}
}

func TestOnlyTheObjectAroundAnElisionIsIncomplete(t *testing.T) {
	name := regexp.MustCompile(`( +)"?name"?: "?b.*\n`)
	for _, layout := range []string{"indented objects", "indented list", "YAML events", "YAML list"} {
		var incomplete []string
		text := name.ReplaceAllString(layouts()[layout], "$0$1...\n")
		must(0, must(Open(strings.NewReader(text), MaxCLI)).Watch(func(e watchfile.Entry) {
			if e.MayBeCut {
				incomplete = append(incomplete, e.Object.Ref.Name)
			}
		}))
		if !slices.Equal(incomplete, []string{"b"}) {
			t.Errorf("%s: got %v", layout, incomplete)
		}
	}
}

// BenchmarkCleanList compares the search for pasted text with the whole reading, which includes it.
func BenchmarkCleanList(b *testing.B) {
	document := list(slices.Repeat([]string{pod("a", 1)}, 5000)...)
	for format, text := range map[string]string{"JSON": indented(document), "YAML": toYAML(document)} {
		b.Run(format+"/search", func(b *testing.B) {
			for b.Loop() {
				r := pasted.NewReader(strings.NewReader(text), func(gap pasted.Gap) { b.Fatal(gap) })
				_, _, err := r.Next()
				must(io.Copy(io.Discard, must(r, err)))
			}
		})
		b.Run(format+"/whole", func(b *testing.B) {
			for b.Loop() {
				must(0, must(Open(strings.NewReader(text), MaxCLI)).Watch(func(watchfile.Entry) {}))
			}
		})
	}
}
