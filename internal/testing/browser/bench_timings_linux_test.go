//go:build browser && bench

package browser

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/testing/baseline"
	"github.com/informerscope/informerscope/internal/testing/hardware"
	"github.com/informerscope/informerscope/internal/testing/npmtest"
	"github.com/informerscope/informerscope/internal/testing/timings"
)

var timingsFile = flag.String("timings", os.DevNull, "write the table of TestTimings to this `file`")

// withPlugin renders every post of the folder "in" with the markdown-it plugin.
const withPlugin = `import fs from "node:fs";
import MarkdownIt from "markdown-it";
import plugin from "informerscope/markdown-it";
const md = new MarkdownIt().use(plugin, { assetsDir: "out" });
for (const path of fs.globSync("in/**/*.md")) md.render(fs.readFileSync(path, "utf8"), { path });`

// timedRun is one feature with one input.
type timedRun struct {
	timings.Feature
	size    int
	command string // the path of informerscope
	project *npmtest.Project
}

// TestTimings runs each feature through each of its interfaces. Its subtests are named FEATURE/INTERFACE/SIZE. If
// INFORMERSCOPE_BASELINE is set, it measures that command, and the npm package with that path and ".tgz".
func TestTimings(t *testing.T) {
	command, tarball := baseline.Command(), baseline.Command()+".tgz"
	if command == "" {
		command, tarball = binary(t), npmtest.Tarball()
	}
	project := npmtest.InstallTarball(t, tarball, "package", "time")
	project.Write("build.mjs", withPlugin)
	var table timings.Table
	report := func() string {
		return fmt.Sprintf("Measured with `make timings` on %s.\n\n%v", hardware.Describe(), &table)
	}
	save := func(t *testing.T) {
		if err := os.WriteFile(*timingsFile, []byte(report()), 0o644); err != nil {
			t.Error(err)
		}
	}
	for _, feature := range timings.Features {
		t.Run(feature.Name, func(t *testing.T) {
			for _, through := range feature.Interfaces {
				t.Run(string(through), func(t *testing.T) {
					for _, size := range feature.Sizes() {
						t.Run(fmt.Sprint(size), func(t *testing.T) {
							defer save(t) // an interrupted run keeps its rows
							timedRun{feature, size, command, project.For(t)}.addRows(t, &table, through)
						})
					}
				})
			}
		})
	}
	fmt.Print(report())
}

func (r timedRun) addRows(t *testing.T, table *timings.Table, through timings.Interface) {
	r.project.Remove("in", "out", "out.jsonl.gz", "node_modules/.cache")
	for name, content := range r.Input(r.size) {
		r.project.Write(name, content)
	}
	addRow := func(name string) {
		var cost timings.Cost
		defer func() { table.Add(name, through, fmt.Sprint(r.size, " ", r.Unit), cost) }() // also after a failure
		cost = r.measure(t, through)
		t.Logf("%+v", cost)
	}
	addRow(r.Name)
	if keepsResults := through != timings.ScriptTag; r.RunsTwice && keepsResults {
		addRow(r.Name + ", unchanged")
	}
}

func (r timedRun) measure(t *testing.T, through timings.Interface) timings.Cost {
	switch through {
	case timings.Command:
		return r.process(t, `"$0" `+r.Args)
	case timings.NPM:
		return r.process(t, "node_modules/.bin/informerscope "+r.Args)
	case timings.Plugin:
		return r.process(t, "node build.mjs")
	case timings.ScriptTag:
		return r.scriptTag(t)
	case timings.Editor:
		return r.editor(t)
	}
	return r.app(t)
}

// process runs a command line in the project. It needs GNU time, because the peak memory of the test's own child
// would include the test's.
func (r timedRun) process(t *testing.T, line string) (c timings.Cost) {
	const maxCPUSeconds = "120"
	r.project.Run("ulimit -t "+maxCPUSeconds+`; exec time -o cost -f '%U %S %M' `+line+" >/dev/null", r.command)
	var user, system, kilobytes float64
	if _, err := fmt.Fscan(strings.NewReader(r.project.Read("cost")), &user, &system, &kilobytes); err != nil {
		t.Fatal(err)
	}
	return timings.Cost{CPU: time.Duration((user + system) * float64(time.Second)), PeakMB: kilobytes * 1024 / 1e6}
}
