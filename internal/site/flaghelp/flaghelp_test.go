package flaghelp

import (
	"testing"

	"github.com/spf13/pflag"
)

func TestOnlyASwitchThatIsOnShowsItsValues(t *testing.T) {
	set := pflag.NewFlagSet("serve", pflag.ContinueOnError)
	set.SortFlags = false
	set.BoolP("quiet", "q", false, "print less")
	set.Bool("open", true, "open a browser")
	set.Int("port", 80, "listen on `PORT`")
	const want = `  -q, --quiet               print less
      --open[=true|false]   open a browser (default true)
      --port PORT           listen on PORT (default 80)
`
	if got := Usages(set); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
