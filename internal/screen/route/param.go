package route

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// Param documents a link parameter. A test checks that Parse reads the same parameters.
type Param struct {
	Name   string
	Values []string // the allowed values, or nil if they cannot be listed
	Means  string
}

// Params returns the parameters in the order in which String prints them.
func Params() []Param {
	all := []Param{
		{"embed", nil, "Uses the compact layout for an iframe. It needs no value; 0 or `false` turns it off."},
		{"p", pageNames(), "The page to open. By default, the first rule that matches applies: `rec` opens a recording; `s`, `src` or `iq` opens a lesson, or the playground if the link has `if`; `z`, `ex` or `program` opens the playground; any other link opens the home page."},
		{"s", nil, "The id of a lesson or a gallery figure, or a lesson's position on the Lessons page, such as 2.3, which can change. The playground and the editor start from this lesson."},
		{"step", nil, "The step's id or number, where 0 is the initial state. A number past the end opens the last step. By default, a lesson opens at its start, a gallery figure at step 1, and a playground with `z` or `if` at its last step. The stops of the tour are `informer`, `queue`, `dirty`, `processing`, `heap`, `index` and `all`. Their numbers count from `queue`, which is also the default of an embed."},
		{"part", nil, "The transition within the step, from 1. By default, the whole step is shown."},
		{"view", nonEmpty(views), "The part of the graph to show, or `sequence` for the sequence diagram. In a control loop, a part opens a single pipeline. `graph` shows the graph of a scenario that has `view: sequence`. The Live view and a comparison have no sequence."},
		{"lanes", nil, "The lanes of the sequence, in order and with commas between them: `client`, `server`, `reflector`, `cache`, `handler`, `queue`, `worker`, or a name such as `W2`."},
		{"informer", nil, "In a control loop, opens the pipeline of the informer for this kind, such as `Pod`."},
		{"controller", nil, "In a control loop or a trace with several queues, the controller to show. By default, the diagram follows the active controller."},
		{"engine", nonEmpty(engines), "The range of client-go versions to simulate, in the playground and in lessons that support several."},
		{"queue", nonEmpty(queues), "The workqueue, in the playground and in lessons that support both. An exercise keeps its own queue."},
		{"compare", append([]string{"all"}, sim.Engines()...), "Shows engines side by side: `all`, or a comma-separated list of two or more. `client-go,priority` compares the two queues, as `all` does in the playground. A lesson must support what you compare. Control loops and exercises have no comparison."},
		{"res", nil, "The resource to watch in the Live view, such as `pods` or `apps/v1/deployments`. To add what it owns, list up to four resources, top owner first: `deployments,replicasets,pods`. By default, the view shows those three, or `pods` if the link has `key`, `index` or `selector`."},
		{"ns", nil, "The namespace to watch in the Live view. With `p=changes` and no `rec`, the namespace whose changes are shown."},
		{"selector", nil, "A label selector for the Live view, such as `app=web,tier!=cache`."},
		{"index", nil, "Your indexes in the Live view, such as `byImage=.spec.containers[*].image,byApp=.metadata.labels.app`."},
		{"workload", nil, "The only workload that the Live view shows, such as `shop/cart`. With `ns`, the name is enough. `*` shows the objects that no workload owns."},
		{"ex", nil, "The id of an exercise."},
		{"of", nil, "On the teaching page, in a handout or in a lesson, the class plan: " + strings.Join(nonEmpty(PageOf("teach").choices()), ", ") + ", or the ids of lessons and exercises with commas between them. `own` is the plan that you opened last. In a quiz, the question set: " + strings.Join(nonEmpty(PageOf("quiz").choices()), ", ") + "."},
		{"stop", nil, "The number of the open stop of a class plan, from 1. Without `of`, it is a stop of your own plan, which the browser has stored."},
		{"seed", nil, "A positive number that fixes the order of a quiz. Questions that you missed earlier still come first. By default, it is the number of times that you have taken the quiz, plus 1."},
		{"set", nil, "Comma-separated playground settings, such as workers:1 to workers:" + strconv.Itoa(settings.MaxWorkers) + ", limiter:" + strings.Join(settings.LimiterNames(), " or limiter:") + ", index:off and resync:30s. With p=play, begin:reconciled means that the listed objects have been reconciled before the first step. A playground that starts from a lesson, an exercise or `program` ignores these settings."},
		{"program", nil, "Opens the control loop playground with `sample`, the id of a control loop lesson, or the text of your own declarations. With `ex`, it is your answer to the exercise. A lesson in `s` takes precedence."},
		{"z", nil, "Playground commands, separated by semicolons: `Add a; W1 Get`. Write a semicolon inside a command as `\\;`. The app compresses a long `z` or `if`, which then starts with `~`."},
		{"if", nil, "What-if branches, one per line: the id or number of the step to branch from, a colon, and commands, as in `5:W2 Get; Add b`."},
		{"turn", nil, "In a lesson, the action of \"Your turn\" to show, or a step and the reader's calls, such as `3:Add a`."},
		{"src", nil, "The URL of a scenario or a trace to open or edit. A relative URL starts from the app (HOST/v1/), not from the host page. For another origin, the app asks the user first, and that server must send `Access-Control-Allow-Origin`. In Chinese and in the editor, the app also loads `mine.zh.md` next to `mine.iq`. The value `file` means a local file and works only in the tab that opened it."},
		{"iq", nil, "The text of a scenario, compressed with raw DEFLATE and encoded as base64url."},
		{"md", nil, "The Chinese translation of that scenario, encoded like `iq`."},
		{"key", nil, "Opens the history of this key. In a control loop, explains why it is reconciled. The sequence keeps only the rows of this key."},
		{"zone", scene.ZoneNames(), "Opens the explanation of this zone. In a comparison, add a vertical bar and the engine or queue: fifo|classic. In a control loop, it needs `view` or `informer`."},
		{"code", nonEmpty(codes), "The source code next to the diagram: client-go shows the real library, 1 shows the state machine, " + OwnCode + " shows a controller, and 0 hides the code. By default, code is shown if there is room, except with `embed` or `present`."},
		{"func", nil, "The function of client-go or controller-runtime to show in the steps where it runs, such as `DeltaFIFO.Replace`. Older names work too."},
		{"line", nil, "Pauses the step at a line of that source, such as `Typed.Add:245`. Add `:2` for the second time that the line runs."},
		{"side", nonEmpty(sides), "`metrics` expands the workqueue metrics, and 0 collapses them. By default, the lesson decides."},
		{"speed", nonEmpty(speeds), "The playback speed."},
		{"predict", nonEmpty(predicts), "0 skips the questions. 1 asks them in an embed too."},
		{"present", []string{"1"}, "Uses the large layout for a projector, on pages that have the Present button."},
	}
	for _, k := range frameKeys {
		all = append(all, Param{k.name, k.values, framed[k.name]})
	}
	all = append(all,
		Param{"names", nil, "On the home page, up to 12 workloads or Pods, such as `web,shop/db-0`."},
		Param{"sliders", nil, "The home page's sliders: `none`, or a comma-separated list of `changes`, `workers`, `takes` and `fail`. By default, all are shown."},
		Param{"changes", nil, "On the home page, the automatic changes per second, from 0 to 4."},
		Param{"workers", nil, "On the home page, the number of workers, from 1 to 6."},
		Param{"takes", nil, "On the home page, the duration of a reconcile, from `400ms` to `5s`."},
		Param{"fail", nil, "On the home page, the percentage of reconciles that fail."},
		Param{"lang", append([]string{"auto"}, nonEmpty(langs)...), "The language."},
		Param{"theme", append([]string{"auto"}, nonEmpty(themes)...), "The color theme; `hc` is high contrast."})
	return append(all, viewerParams()...)
}

func nonEmpty(all []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(s string) bool { return s == "" })
}

// framed says what the parameters of Frame mean.
var framed = map[string]string{
	"from":     "The id or number of the step where a loop starts. The lesson also opens there unless `step` is set, and the sequence starts there.",
	"to":       "The id or number of the step where playback stops, or restarts with `loop`. In the playground, it needs `loop`. The sequence ends there.",
	"loop":     "Restarts playback when it ends.",
	"autoplay": "Starts playback on load, unless `motion` is `none`, the user prefers reduced motion, or the link opens the last step.",
	"pause":    "Pauses playback at the steps that the lesson marks, unless `loop` is set.",
	"skipidle": "Skips the animation of idle time.",
	"controls": "The controls to show with `embed`. `full` starts with the buttons for calls open. `steps` omits them in a lesson, but not in the playground. `mini` has Back, Play and Step. On the home page, only `none` has an effect.",
	"narrate":  "Where to show the caption with `embed` or `present`. By default, an embedded lesson has it below the diagram. On the home page, in the tour and with `p=load`, only `off` has an effect.",
	"motion":   "`none` turns animations off.",
	"readonly": "Rejects the host page's `do()` and hides the buttons for calls and what-if. The playground hides its buttons only with `embed` or `present`.",
	"t":        "Opens the lesson at the last step that ends by this simulated time, such as `2m30s`, unless `step` is set.",
}

// parseViewerLink returns the parameters of a diagnosis page. Other pages have none.
func parseViewerLink(page string, values map[string]string) link.Link {
	if !link.IsDiagnosis(page) {
		return link.Link{}
	}
	return link.From(func(name string) string { return values[name] })
}

// viewerParams describes the parameters of link.Link, in order.
func viewerParams() []Param {
	return []Param{
		{"rec", nil, "With `p=controller` or no `p`, the recording or watch to open: its URL (with the same rules as `src`), `sample`, `case-1` to `case-3`, `server` (served by `informerscope open` or `run`) or `file` (asks for the file). With `p=changes`, a URL, `sample` or `file`."},
		{"process", nil, "The process to show if a recording has several. By default, the newest that has events. `*` loads them all."},
		{"ctrl", nil, "The selected controller of a recording."},
		{"item", nil, "The selected key of that controller. In a watch, the object, as `KIND/NAMESPACE/NAME`."},
		{"reconcile", nil, "The selected reconcile of that key, given as its start time in seconds."},
		{"finding", nil, "The selected finding: its number from 1, or its kind, such as `hot-loop`."},
		{"tab", nil, "The view of a recording: `graph`, `evidence`, `story`, `overview`, or the step views `loop` and `pipeline`. By default, a finding's evidence, the story for `test` or `object`, or the timeline for a key or a time. A link without a selection opens the graph, unless there is a warning or a failed test, or the page is an embed. `evidence` needs a finding, and `graph` plays the one that `finding` names. A watch takes `evidence` or `graph`."},
		{"cache", nil, "The number of the informer that is open in the graph or the pipeline diagram of a recording."},
		{"time", nil, "The playhead in a recording, in seconds. The graph is paused there."},
		{"range", nil, "The visible part of a recording's timeline in seconds, such as `1.5-2`. In the graph, it is the selected stretch."},
		{"occurrence", nil, "The occurrence of the selected finding, or the change in a watch, from 1."},
		{"test", nil, "The recorded test whose objects the story lists."},
		{"object", nil, "The object of the story, such as `deployments.apps/shop/web` or `web`."},
	}
}
