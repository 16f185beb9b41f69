package versions

import "github.com/informerscope/informerscope/scenarios"

// said are the words of the report, by language.
var said = map[string]map[string]string{
	"en": {
		"title":    "client-go versions",
		"lead":     "The lessons for client-go's queue are tested against each client-go version below. A test program, the oracle, links one client-go version and none of Informerscope's library. It runs each scenario in virtual time, and its observable state is compared with the simulation. For lessons that start with a streaming list, streaming is enabled on older versions.\n\n`make versions` runs the comparison and writes this page. To test your own scenario, run `informerscope check --client-go %s mine.iq`.",
		"versions": "Results by version",
		"heads":    "client-go | Engine | Default FIFO | Default initial list | Matching lessons | %d random scripts",
		"stream":   "streaming",
		"list":     "LIST",
		"same":     "all match",
		"differ":   "differ",
		"lessons":  "Results by lesson",
		"lesson":   "Lesson",
		"key":      "Lessons that match on every version are omitted. ✓ matches, ✗ differs, – not run.",
		"differs":  "Differences",
		"none":     "None.",
		"unknown":  "The cause is unknown.",
		"and":      " and ",
	},
	"zh": {
		"title":    "client-go 版本",
		"lead":     "使用 client-go 队列的课程都在下列各版本上测试过。测试程序（oracle）只链接一个版本的 client-go，不含 Informerscope 的库。它在虚拟时间中运行场景，再将可观察的状态与模拟结果比较。对于以流式列表开始的课程，旧版本会开启流式列表。\n\n`make versions` 运行比较并生成本页。要测试自己的场景，请运行 `informerscope check --client-go %s mine.iq`。",
		"versions": "各版本的结果",
		"heads":    "client-go | 引擎 | 默认 FIFO | 默认初始列表 | 一致的课程 | %d 个随机脚本",
		"stream":   "流式",
		"list":     "LIST",
		"same":     "全部一致",
		"differ":   "不同",
		"lessons":  "各课程的结果",
		"lesson":   "课程",
		"key":      "表中省略了在所有版本上都一致的课程。✓ 一致，✗ 不同，– 未运行。",
		"differs":  "差异",
		"none":     "无。",
		"unknown":  "原因未知。",
		"and":      "、",
	},
}

// A reason is why a client-go does otherwise than the engine that claims it: no engine of ours does what
// no client-go that is still looked after does.
type reason struct {
	lessons []string
	until   int // the last minor version, of those that were tried, that does so
	why     map[string]string
}

var reasons = []reason{
	{[]string{"watch-again"}, 27, map[string]string{
		"en": "The reflector has separate backoffs for WATCH and LIST, so a LIST that follows failed WATCH requests waits only for the initial delay.",
		"zh": "reflector 对 WATCH 和 LIST 分别退避。因此 WATCH 多次失败后，LIST 仍从初始延迟开始等待。",
	}},
	{[]string{"late-index"}, 27, map[string]string{
		"en": "You cannot add an index to a running informer: `AddIndexers` returns an error.",
		"zh": "运行中的 informer 不接受新索引：`AddIndexers` 返回“已经启动”的错误。",
	}},
	{[]string{"transform-drops", "transform-fails"}, 30, map[string]string{
		"en": "When a relist finds that an object is missing, the transform receives a `DeletedFinalStateUnknown`. The lesson's transform expects a pod and panics.",
		"zh": "relist 发现缺少的对象，也以 `DeletedFinalStateUnknown` 的形式经过 transform。这两课的 transform 和大多数人写的一样，只认得 Pod，于是 panic。",
	}},
}

// why is the reason of a lesson on a version, "" where none is known.
func why(lang, lesson string, v Version) string {
	for _, r := range reasons {
		for _, id := range r.lessons {
			if id == lesson && v.Minor() <= r.until {
				if text := r.why[lang]; text != "" {
					return text
				}
				return r.why[scenarios.Languages[0]]
			}
		}
	}
	return ""
}

// Otherwise says on which of the versions that were tried, such as 0.27, client-go does otherwise than a
// lesson, and why; nil and "" where it does so on none.
func Otherwise(lang string, l *scenarios.Lesson) (on []string, because string) {
	for i, mark := range l.Marks() {
		if mark == scenarios.Differs && i < len(All) {
			if on = append(on, All[i].Short()); because == "" {
				because = why(lang, l.ID, All[i])
			}
		}
	}
	return on, because
}
