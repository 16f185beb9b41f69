package scenarios

import (
	"reflect"
	"strings"
	"testing"
)

// In typedScenario, _ marks the spaces that are syntax.
const typedScenario = `id:_mine
title:_“一个”　key：（a）
workers:_W1_W2
queue:_client-go_priority

==_one_First：chapter
Add_a
@queued!_**a**　在队列里，“等待”｜处理。
----
q=[a]__d={a}__p={}

?_who_谁？_=>_W1_|_W2_|_没有人，对吗？
?!_对。_|_错。
+2s_W1_Get_=>_a
----
priority:_p={a:W1}

step_two（keys）_{
AddAfter_b_5ms
Add_k{1..2}
}
----
q=[k1_k2]
`

func mustPass(t *testing.T, text string) *Lesson {
	t.Helper()
	l, err := Parse("x.iq", text)
	if err != nil {
		t.Fatal(err)
	}
	if failures := l.Check(); failures != nil {
		t.Fatal(failures)
	}
	return l
}

func TestTypedVariantsReadLikeTheCleanFile(t *testing.T) {
	clean := mustPass(t, "\n"+strings.ReplaceAll(typedScenario, "_", " "))
	if got := clean.Text("en", "queued") + clean.Title; got != "**a**　在队列里，“等待”｜处理。“一个”　key：（a）" {
		t.Errorf("text was changed to %q", got)
	}
	for name, pairs := range map[string][]string{
		"tabs":               {"_", "\t"},
		"no-break spaces":    {"_", "\u00a0"},
		"ideographic spaces": {"_", "\u3000"},
		"one space":          {"__", " "},
		"zero-width spaces":  {"\n", "\u200b\n"},
		"indentation":        {"\n", "\n    "},
		"carriage returns":   {"\n", "\r"},
		"fence":              {"\nid:", "```iq\nid:", "k2]\n", "k2]\n```\n"},
		"input method":       {":_", "：", ":", "：", "?", "？", "!", "！", "_|_", "｜", "[", "【", "]", "】", "{", "｛", "}", "｝", ">", "》", "@", "＠", "..", "。。", "----", "——"},
		"commas":             {"W1_W2", "W1, W2", "k1_k2", "k1，k2"},
		"YAML list":          {"W1_W2", `["W1","W2"]`},
		"quotes":             {"_b_", " “b” ", "_a\n", " 'a'\n", "[a]", `["a"]`},
		"calls":              {"Add_a", `Add("a")`, "AddAfter_b_5ms", "AddAfter（b，5ms）", "W1_Get", "W1.Get()"},
		"queue alias":        {"priority", "controller-runtime"},
	} {
		t.Run(name, func(t *testing.T) {
			got := mustPass(t, strings.ReplaceAll(strings.NewReplacer(pairs...).Replace("\n"+typedScenario), "_", " "))
			if !reflect.DeepEqual(got.Items, clean.Items) || !reflect.DeepEqual(got.config, clean.config) || got.Prose("en") != clean.Prose("en") {
				t.Errorf("got %+v\n%s\nwant %+v\n%s", got.Items, got.Prose("en"), clean.Items, clean.Prose("en"))
			}
		})
	}
}

func TestPunctuationInAChineseKeyIsKept(t *testing.T) {
	l := mustPass(t, queueHead+"Add 订单（一）\n----\nq=[订单（一）]")
	if key := l.Items[1].Calls[0].Command.Key; key != "订单（一）" {
		t.Errorf("key = %q", key)
	}
}

func TestErrorsNameAnUnexpectedCharacter(t *testing.T) {
	for text, want := range map[string]string{"W1 Get → a": "U+2192", "Add a\n----\nq=「a」": "U+300C"} {
		if got := told(queueHead + text); !strings.Contains(got, want) {
			t.Errorf("%q: error %q does not name %s", text, got, want)
		}
	}
}

func TestUpdateRewritesTypedAssertions(t *testing.T) {
	l, err := Parse("x.iq", queueHead+"  Add（a）\n  ----\n  q=【b】　d={a}\r\n")
	if err != nil {
		t.Fatal(err)
	}
	runs, err := l.Runs()
	if got, want := l.Update(runs...), queueHead+"  Add（a）\n  ----\n  q=[a]  d={a}\r\n"; err != nil || got != want {
		t.Errorf("Update = %q, %v, want %q", got, err, want)
	}
}

func TestNamespacedKeys(t *testing.T) {
	const text = `id: x
engines: classic atomic
workers: W1
handlers: h1
indexes: byNode=.spec.nodeName
server: shop/web@5/n1

start
run until idle
----
q=[shop/web]  d={web}  S={shop/web@5}  I={n1:[shop/web]}  calls=[OnAdd(shop/web@5 initial)]

W1 Get => shop/web
W1 read shop/web => shop/web@5
W1 fail
----
rq={shop/web:1}  heap=[shop/web@*]
`
	if l := mustPass(t, text); l.View != "all" {
		t.Errorf("inferred view = %q, want all", l.View)
	}
	for _, wrong := range [][2]string{{"q=[shop/", "q=[other/"}, {"=> shop/web@", "=> other/web@"}} {
		if told(strings.Replace(text, wrong[0], wrong[1], 1)) == "" {
			t.Errorf("%s matched a key in another namespace", wrong[1])
		}
	}
}

func TestTranslationVariants(t *testing.T) {
	const clean = "# title\n标题\n# queued\n#3157 的说明\n# who\n问题\n- 甲\n> 对\n- 乙\n- 丙\n"
	read := func(text string) (string, error) {
		l := mustPass(t, strings.ReplaceAll(typedScenario, "_", " "))
		err := l.Translate("x.zh.md", "zh", text)
		return l.Prose("zh"), err
	}
	want, err := read(clean)
	if err != nil {
		t.Fatal(err)
	}
	for _, pair := range [][2]string{{"# ", "## "}, {"# ", "#"}, {"# ", "＃　"}, {"- ", "* "}, {"- ", "1. "}, {"- ", "－"}, {"> ", "＞"}} {
		if got, err := read(strings.ReplaceAll(clean, pair[0], pair[1])); err != nil || got != want {
			t.Errorf("with %q: %v\n%s", pair[1], err, got)
		}
	}
	if _, err := read("# title\n标题\n##queud\n说明"); err == nil || !strings.Contains(err.Error(), `:3: "queud"`) {
		t.Errorf("misspelled heading: %v", err)
	}
}
