package router_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/testing/golden"
)

// releasedLinks come from the tests of the releases, or have the form that their playgrounds wrote.
var releasedLinks = []string{
	"#p=play&z=Add+a%3B+W1+Get",
	"#p=play&z=Add%20a%3BW1%20Get%3BAdd%20b%3BW1%20Get",
	"#p=play&z=AddAfter+a+5s%3B+Add+a",
	"#p=play&view=workqueue&z=Add+a%3B+W1+Get%3B+Add+a%3B+W1+Done&step=4",
	"#z=Add+a%3B+W3+Get%3B+AddRateLimited+a&set=workers%3A3",
	"#p=play&set=workers:3&z=worker+W1+%3D+get%2C+ok%3Bworker+W2+%3D+get%2C+ok%3Bworker+W3+%3D+get%2C+ok%3Bauto+on%3BAdd+a%3BAdd+b%3BAdd+c%3BAdd+d&step=4",
	"#p=play&set=queue:priority&z=Add+p1+prio%3D-100%3B+Add+p2+prio%3D-100%3B+Add+x%3B+Add+y%3B+Add+u+prio%3D5%3B+Add+p3+prio%3D-100",
	"#p=play&set=limiter%3Abucket&z=create+default%2Fp1+n1%3B+step%3B+run+until+idle%3B+W1+Get%3B+W1+fail",
	"#p=play&set=limiter%3Abucket&step=0&z=create+web",
	"#p=play&z=create+p1+n1;+create+p2;+delete+p2",
	"#p=play&z=Add+a;+Add+b;+W1+Get&if=1:Add+c;+W1+Get",
	"#p=play&if=0:Add+a",
	"#p=play&set=begin:cold",
	"#p=play&s=forgotten-done&step=3&if=1%3AAdd+a%3B+W1+Done+a",
	"#p=play&ex=two-hold-a&z=Add+a;+Done+a;+W1+Get;+W2+Get",
	"#program=sample&z=run+write%3Brun+handled&lang=en",
}

// A difference in the golden file means that links which people have shared now show something else.
func TestReleasedLinksReplayTheSameCommands(t *testing.T) {
	var out strings.Builder
	for _, link := range releasedLinks {
		p := opened(link)
		fmt.Fprintf(&out, "%s\n  opens at step %d as %s%s\n", link, p.Head().Step, p.CurrentLink(), p.Notice())
		for _, b := range p.Head().Session.Branches() {
			rec := b.World.Recorder()
			fmt.Fprintf(&out, "  %d steps, %d objects at the start, %d events\n", b.Last(), len(b.Line.At(0).Server.Objects.Items), rec.Len())
			for seq := rec.Oldest(); seq <= rec.Len(); seq++ {
				e := rec.Event(seq)
				line := fmt.Sprintln(time.Duration(e.At), e.Op, rec.Text(e.Key), rec.ActorName(e.Actor))
				fmt.Fprintf(&out, "    %s\n", strings.Join(strings.Fields(line), " "))
			}
		}
	}
	golden.Holds(t, "testdata/released/links.txt", out.String())
}
