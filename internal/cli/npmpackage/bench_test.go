//go:build npm

package npmpackage_test

import (
	"fmt"
	"io/fs"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/testing/npmtest"
)

// Each script draws as many different five-line diagrams as its argument says.
const (
	withD2 = `import { D2 } from "@terrastruct/d2";
const d2 = new D2();
for (let i = 0; i < process.argv[2]; i++) {
  const { diagram, renderOptions } = await d2.compile("api -> reflector\nreflector -> fifo\nfifo -> indexer\nfifo -> queue\nqueue -> worker" + i);
  if (!(await d2.render(diagram, renderOptions)).includes("<svg")) process.exit(1);
}
process.exit(0);`
	withOurs = `import MarkdownIt from "markdown-it";
import plugin from "informerscope/markdown-it";
const md = new MarkdownIt().use(plugin, { assetsDir: "public" });
for (let i = 0; i < process.argv[2]; i++) {
  if (!md.render("~~~informerscope\nAdd k" + i + "\nAdd db\nW1 Get\nAdd k" + i + "\nW1 Done\n~~~").includes("<informerscope-figure")) process.exit(1);
}
console.log(process.resourceUsage().maxRSS);`
)

func sizeOf(b *testing.B, dir string) (megabytes float64) {
	err := fs.WalkDir(os.DirFS(dir), ".", func(_ string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		info, err := entry.Info()
		megabytes += float64(info.Size()) / 1e6
		return err
	})
	if err != nil {
		b.Fatal(err)
	}
	return megabytes
}

// BenchmarkBesideD2 compares CPU times, with empty caches. The targets are below 1 for size/d2, at most 0.5 for
// first/d2 and ten/d2, and near 1 for peak100/peak10.
func BenchmarkBesideD2(b *testing.B) {
	p, withPlugin := npmtest.Install(b, "d2"), npmtest.Install(b, "package")
	p.Write("draw.mjs", withD2)
	withPlugin.Write("draw.mjs", withOurs)
	run := func(p *npmtest.Project, diagrams int) (seconds, peak float64) {
		p.Remove("node_modules/.cache", "public")
		cmd := p.Shell(fmt.Sprint("exec node draw.mjs ", diagrams))
		said, err := cmd.Output()
		if err != nil {
			b.Fatal(err)
		}
		kilobytes, _ := strconv.ParseFloat(strings.TrimSpace(string(said)), 64) // only our script prints it
		return (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds(), kilobytes / 1000
	}
	sums := map[string]float64{}
	for b.Loop() {
		for name, diagrams := range map[string]int{"first": 1, "ten": 10} {
			theirs, _ := run(p, diagrams)
			ours, peak := run(withPlugin, diagrams)
			sums["d2 "+name] += theirs
			sums[name] += ours
			sums["peak "+name] += peak
		}
		_, peak := run(withPlugin, 100)
		sums["peak 100"] += peak
	}
	n := float64(b.N)
	for _, name := range []string{"first", "ten"} {
		b.ReportMetric(sums[name]/n, "s/"+name)
		b.ReportMetric(sums["d2 "+name]/n, "s/d2-"+name)
		b.ReportMetric(sums[name]/sums["d2 "+name], name+"/d2")
	}
	ours, theirs := sizeOf(b, p.Path("node_modules/informerscope")), sizeOf(b, p.Path("node_modules/@terrastruct/d2"))
	b.ReportMetric(ours, "MB")
	b.ReportMetric(theirs, "MB/d2")
	b.ReportMetric(ours/theirs, "size/d2")
	b.ReportMetric(sums["peak ten"]/n, "MB/peak10")
	b.ReportMetric(sums["peak 100"]/sums["peak ten"], "peak100/peak10")
}
