package scenarios

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"
)

// meaning returns the settings and the steps of a scenario that passes, without line numbers.
func meaning(t *testing.T, text string) []any {
	t.Helper()
	l := mustPass(t, text)
	all := []any{l.config, l.Engines, l.OnAnySide().Queues}
	for _, item := range l.Items {
		for _, c := range item.Calls {
			all = append(all, item.Label, c.Wait, c.Command.String(), c.Result)
		}
	}
	return all
}

func TestGoLinesReadLikeCommands(t *testing.T) {
	for _, c := range []struct{ goLines, commands string }{
		{`q.Add("tea")⏎q.Get()⏎q.Done("tea")⏎q.ShutDown()`, "Add tea⏎W1 Get⏎Done tea⏎ShutDown"},
		{`q.Add("a")⏎q.Pause()⏎q.(workqueue.Pausable).Resume()`, "Add a⏎Pause⏎Resume"},
		{`queue.Add("default/web")⏎queue.ShutDownWithDrain()`, "Add default/web⏎ShutDownWithDrain"},
		{`c.queue.AddRateLimited("a")⏎c.queue.AddAfter("b", 5*time.Second)`, "AddRateLimited a⏎AddAfter b 5s"},
		{"// first⏎⏎q.Add(`a`); // it's (a)⏎\t//second⏎\tq.Add( 12 );⏎q.Add(“b”)//c", "Add a⏎Add 12⏎Add b"},
		{`q.Add("http://a")⏎q.Add("a:5")⏎q.Add("订单（一）")⏎Add(b) // c`, "Add http://a⏎Add a:5⏎Add 订单（一）⏎Add b"},
		{`q.Add("a")⏎time.Sleep(2 * time.Second) // run`, "Add a⏎+2s"},
		{`+1s q.Add("a") x2⏎+1s item, _ := q.Get() => a // b`, "+1s Add a x2⏎+1s W1 Get => a"},
		{`q := workqueue.New()⏎q.Add("a")`, "Add a"},
		{`queue := workqueue.NewTyped[string]()⏎queue.Add("a")`, "Add a"},
		{`var jobs = workqueue.NewNamedDelayingQueue("jobs")⏎⏎jobs.Add("a")⏎jobs.Get()`, "Add a⏎W1 Get"},
		{`q := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[string]())⏎q.Add("a")`, "limiter: client-go⏎⏎Add a"},
		{`q.Add("a")⏎key, quit := q.Get()⏎q.AddRateLimited(key)⏎Forget(key)⏎q.AddAfter(key, time.Minute)⏎q.Done(key.(string))`,
			"Add a⏎W1 Get⏎W1 AddRateLimited⏎W1 Forget⏎W1 AddAfter 1m⏎W1 Done"},
		{`Add k{1..3}⏎a, _ := q.Get()⏎b, _ := q.Get()⏎q.Done(a)⏎a, _ = q.Get()⏎q.Done(b)⏎----⏎p={k3:W1}`, "Add k{1..3}⏎W1 Get⏎W2 Get⏎W1 Done⏎W1 Get⏎W2 Done"},
		{`item, _ := q.Get()⏎q.Add("a")⏎run until idle⏎q.Done(item)⏎----⏎p={}`, "W1 Get⏎Add a⏎run until idle⏎W1 Done"},
		{`// about⏎id: x⏎workers: bob⏎⏎step all {⏎q.Add("a")⏎item, _ := q.Get()⏎q.Done(item)⏎}`, "id: x⏎workers: bob⏎⏎step all {⏎Add a⏎bob Get⏎bob Done⏎}"},
		{`Add(item)⏎W1.Get()⏎W1.Done(item)⏎bob.Get()`, "Add item⏎W1 Get⏎W1 Done item⏎bob Get"},
		{`indexer.Add("a")`, "structure: Indexer⏎⏎Add a"},
		{`fifo.Add("a")⏎fifo.Delete("a");`, "structure: DeltaFIFO⏎⏎Add a⏎Delete a"},
		{`queue.Replace([]interface{}{"a", "b"}, "7")⏎obj, err := queue.Pop(process)`, "Replace a b⏎Pop"},
		{`indexer.Add("p1") // first⏎spec:⏎  nodeName: n1⏎pods, _ := indexer.ByIndex("nodeName", "n1") => 1`, "Add p1⏎| spec:⏎|   nodeName: n1⏎ByIndex nodeName n1 => 1"},
		{`create shop/p1 n1⏎indexer.ByIndex(cache.NamespaceIndex, "shop"); // one⏎----⏎found={shop/p1}`, "create shop/p1 n1⏎ByIndex namespace shop"},
		{`id: x⏎structure: DeltaFIFO⏎⏎fifo.Add(a)⏎f.Replace([a, b], "5")`, "id: x⏎structure: DeltaFIFO⏎⏎Add a⏎Replace a b"},
	} {
		t.Run(c.goLines, func(t *testing.T) {
			text := strings.ReplaceAll(c.goLines, "⏎", "\n") + "\n"
			want := meaning(t, strings.ReplaceAll(c.commands, "⏎", "\n"))
			for _, paste := range append(pastes(text), "\ufeff"+strings.ReplaceAll(text, "\n", "\r\n")) {
				if got := meaning(t, paste); !reflect.DeepEqual(got, want) {
					t.Fatalf("%s\ngot  %+v\nwant %+v", paste, got, want)
				}
			}
		})
	}
}

func TestOtherGoNamesItsLine(t *testing.T) {
	const unsupported = "cannot run this line of Go"
	for lines, want := range map[string]string{
		`for i := 0; i < 3; i++ {`:                     unsupported,
		`q.Add("a")⏎for {`:                             unsupported,
		`q.Add("a")⏎go func() {`:                       unsupported,
		`q.Add("a")⏎defer q.ShutDown()`:                unsupported,
		`item, _ := q.Get()⏎println(item)`:             unsupported,
		`q.Add("a")⏎close(stop)`:                       unsupported,
		`fmt.Println("a")`:                             unsupported,
		`q.Add("a")⏎q.Len()`:                           unsupported,
		`q.Add("a")⏎wg.Add(1)`:                         unsupported,
		`var wg sync.WaitGroup`:                        unsupported,
		`import (`:                                     unsupported,
		`item, _ := q.Get()⏎item = "b"`:                unsupported,
		`key := "a"`:                                   unsupported,
		`client := fake.NewClientset()`:                unsupported,
		`q.Add("a");q.Add("b")`:                        unsupported,
		`q.Add("a" + "b")`:                             unsupported,
		`q.Add(Item{"a"})`:                             unsupported,
		`q.Add(010)`:                                   unsupported,
		`q.Add("a", "b")`:                              unsupported,
		`q := workqueue.NewRateLimitingQueue(`:         unsupported,
		`indexer.Add(&v1.Pod{})`:                       unsupported,
		`indexer.Add("a")⏎q.Add("a")`:                  unsupported,
		`fifo.Add("a")⏎indexer.Add("a")`:               unsupported,
		`workers: W1⏎⏎indexer.Add("a")`:                unsupported,
		`q.Add("a")⏎q.Done(item)`:                      "unknown variable item",
		`_, item := q.Get()⏎q.Done(item)`:              "unknown variable item",
		`indexer.Add(pod)`:                             "unknown variable pod",
		`q.Add("green tea")`:                           `cannot use "green tea" as a key`,
		`q.Add("")`:                                    `cannot use "" as a key`,
		`q.Add("x3")`:                                  `cannot use "x3" as a key`,
		`q.AddAfter("a", 5)`:                           "expected a duration",
		`time.Sleep(delay)`:                            "expected a duration",
		`q1.Add("a")⏎q2.Get()`:                         "both q1 and q2",
		`a := workqueue.New()⏎b := workqueue.New()`:    "second queue",
		`q := workqueue.NewRateLimitingQueue(limiter)`: "limiter header",
	} {
		_, err := Parse("x.iq", strings.ReplaceAll(lines, "⏎", "\n"))
		at, ok := errors.AsType[*Error](err)
		if !ok || at.Line != 1+strings.Count(lines, "⏎") || !strings.Contains(at.Text, want) || !strings.HasSuffix(at.Text, figureCommand) {
			t.Errorf("%s: got %v, want %q on the last line", lines, err, want)
		} else if got := ErrorText("zh", at.Text); strings.Contains(got, want) || !strings.HasSuffix(got, "请使用 "+figureCommand) {
			t.Errorf("%s: got %s", lines, got)
		}
	}
}

func TestAVariableKeepsTheKeyOfItsGet(t *testing.T) {
	for _, lines := range []string{
		`Add a⏎item, _ := q.Get()⏎q.Done(item)⏎q.Add(item)⏎----⏎q=[a]  p={}`,
		`Add a⏎item, _ := q.Get()⏎q.Done("a")⏎q.AddRateLimited(item)⏎----⏎rq={a:1}`,
		`Add k{1..2}⏎item, _ := q.Get()⏎W1 Get⏎q.Done(item)⏎----⏎p={k2:W1}`,
		`Add k{1..2}⏎item, _ := q.Get()⏎q.Done(item)⏎q.Get()⏎q.Add(item)⏎----⏎q=[k1]  p={k2:W2}`,
	} {
		mustPass(t, "queue: client-go priority\n\n"+strings.ReplaceAll(lines, "⏎", "\n"))
	}
}

func TestAVariableWithoutAKeyIsAnError(t *testing.T) {
	for lines, want := range map[string]string{
		`item, _ := q.Get()⏎q.Done(item)`:                                  "2: on workqueue: item has no key",
		`Add a⏎Get⏎Done⏎q.ShutDown()⏎item, _ := q.Get()⏎q.Forget(item)`:    "6: on workqueue: item has no key",
		`workers: W1⏎⏎Add k{1..2}⏎a, _ := q.Get()⏎b, _ := q.Get()⏎Done(a)`: "5: each worker holds a key",
	} {
		if got := told(strings.ReplaceAll(lines, "⏎", "\n")); !strings.HasPrefix(got, "x.iq:"+want) {
			t.Errorf("%s: got %q, want %q", lines, got, want)
		}
	}
}

func TestEditingKeepsGoLines(t *testing.T) {
	lines := []string{"q := workqueue.New()", "\tq.Add(\"a\") // first", "// take it", "item, _ := q.Get()", "q.Done(item);"}
	filled, err := mustPass(t, strings.Join(lines, "\n")).Filled(MaxEvents)
	want := fmt.Sprintf("%s\n%s\n----\nq=[a]  d={a}  p={}\n\n%s\n%s\n----\nq=[]  d={}  p={a:W1}\n\n%s\n----\nq=[]  d={}  p={}", lines[0], lines[1], lines[2], lines[3], lines[4])
	if err != nil || filled != want {
		t.Fatalf("got %v:\n%s\nwant:\n%s", err, filled, want)
	}
	mustPass(t, filled)
	for _, before := range []string{"// ", "item, _ := ", `q.AddAfter("a", `, `q.Add("a") // `} {
		if _, options := Complete("en", Place{Text: "Add a\n" + before, Line: 2, Before: before}); options != nil {
			t.Errorf("%q is completed with %v", before, options)
		}
	}
}
