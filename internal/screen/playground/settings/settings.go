// Package settings has the settings of the playground, and their form in a link.
package settings

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/scenarios"
)

// Settings are what the playground's World is made of, beside its engine: lines of a scenario's
// header. They hold from the World's beginning: another one begins anew. The zero value is the
// default.
type Settings struct {
	Lines string // "key: value" lines in the order of scenarios.Headers; those that are as usual are left out
	Cold  bool   // the informer waits for a start

	// Reconciled starts with an empty queue, because a worker has reconciled the listed objects.
	Reconciled bool
}

// WithObjects returns s with the two objects of a new playground.
func WithObjects(s Settings) Settings {
	s.Reconciled = true
	return s.With("server", "web@1/n1 db@2/n2")
}

// usual is the header where the settings say nothing else.
var usual = map[string]string{"workers": "W1 W2", "handlers": "h1", "indexes": "byNode=.spec.nodeName", "start": "list", "seed": "1", "queue": sim.ClientGoQueue,
	"limiter": limiters[0].value()}

// Get is the value of a header key.
func (s Settings) Get(key string) string {
	for line := range strings.SplitSeq(s.Lines, "\n") {
		if name, value, ok := strings.Cut(line, ":"); ok && name == key {
			return strings.TrimSpace(value)
		}
	}
	return usual[key]
}

// With is s with another value of a header key.
func (s Settings) With(key, value string) Settings {
	var lines []string
	for _, h := range scenarios.Headers() {
		v := s.Get(h.Key)
		if h.Key == key {
			if v = strings.Join(strings.Fields(value), " "); v == "" && !h.Many {
				v = usual[key]
			}
		}
		if v != usual[h.Key] {
			lines = append(lines, strings.TrimSpace(h.Key+": "+v))
		}
	}
	s.Lines = strings.Join(lines, "\n")
	return s
}

// Header is the settings with the defaults filled in, as a file has them.
func (s Settings) Header() string {
	var b strings.Builder
	for _, h := range scenarios.Headers() {
		if v := s.Get(h.Key); v != "" || h.Key == "workers" {
			b.WriteString(h.Key + ": " + v + "\n")
		}
	}
	return b.String()
}

// Lesson returns a scenario with these settings and nothing else.
func Lesson(s Settings, engine string) (*scenarios.Lesson, error) {
	l, err := scenarios.Parse("", "id: playground\nengines: "+engine+"\n"+s.Header()+"\nrun until idle\n")
	if at := (*scenarios.Error)(nil); errors.As(err, &at) {
		err = errors.New(at.Text) // its line is none of the reader's
	}
	return l, err
}

// Check returns why an engine cannot run with s, or nil.
func Check(s Settings, engine string) error {
	_, err := Lesson(s, engine)
	return err
}

// MaxWorkers is the largest number of workers that the menu offers.
const MaxWorkers = 4

// Limiter is a choice of what AddRateLimited waits.
type Limiter struct {
	Name      string // message "set.limiter.<name>", and what links say
	Base, Max time.Duration
	QPS       float64
	Burst     int
	FastSlow  state.FastSlow // replaces Base and Max unless it is zero
}

// limiters are controller-runtime's default, client-go's default, and three whose waits can be watched. Source: client-go,
// util/workqueue/default_rate_limiters.go.
var limiters = []Limiter{
	{Name: "exponential", Base: 5 * time.Millisecond, Max: 1000 * time.Second},
	{Name: "bucket", Base: 5 * time.Millisecond, Max: 1000 * time.Second, QPS: 10, Burst: 100},
	{Name: "slow", Base: time.Second, Max: time.Minute},
	{Name: "tight", Base: 5 * time.Millisecond, Max: 1000 * time.Second, QPS: 1, Burst: 2},
	{Name: "fastslow", FastSlow: state.FastSlow{Fast: time.Second, Slow: 30 * time.Second, Attempts: 3}},
}

// LimiterNames returns the names of the rate limiters that the menu offers.
func LimiterNames() []string {
	var names []string
	for _, l := range limiters {
		names = append(names, l.Name)
	}
	return names
}

// value is the limiter as a header has it.
func (l Limiter) value() string {
	text := "base=" + l.Base.String() + " max=" + strconv.Itoa(int(l.Max.Seconds())) + "s"
	if l.FastSlow.Valid() {
		text = l.FastSlow.String()
	}
	if l.QPS != 0 {
		text += " qps=" + rate(l.QPS) + " burst=" + strconv.Itoa(l.Burst)
	}
	return text
}

// Parse reads what String prints: "workers:3,limiter:bucket,index:off", or where a value has
// a comma in it "handlers:h1 h2=observe,resync=5m;pages:2;".
func Parse(text string) (s Settings, ok bool) {
	between := ","
	if text == "" {
		return s, true
	}
	if strings.Contains(text, ";") {
		between = ";"
	}
	for part := range strings.SplitSeq(text, between) {
		name, value, _ := strings.Cut(part, ":")
		switch n, err := strconv.Atoi(value); {
		case part == "":
		case name == "workers" && err == nil:
			if n < 1 || n > MaxWorkers {
				return Settings{}, false
			}
			s = s.With(name, workerNames(n))
		case name == "limiter" && !strings.Contains(value, "="):
			i := slices.Index(LimiterNames(), value)
			if i < 0 {
				return Settings{}, false
			}
			s = s.With(name, limiters[i].value())
		case name == "index" && value == "off":
			s = s.With("indexes", "")
		case name == "index" && value == "on":
		case name == "begin" && value == "cold":
			s.Cold, s.Reconciled = true, false
		case name == "begin" && value == "reconciled":
			s.Cold, s.Reconciled = false, true
		default:
			if h, ok := scenarios.HeaderNamed(name); !ok || h.Fields == nil {
				return Settings{}, false
			}
			s = s.With(name, value)
		}
	}
	if _, err := Lesson(s, sim.Newest()); err != nil {
		return Settings{}, false
	}
	return s, true
}

// workerNames are the names of n workers, as a header has them.
func workerNames(n int) string {
	var names []string
	for i := range n {
		names = append(names, "W"+strconv.Itoa(i+1))
	}
	return strings.Join(names, " ")
}

// String prints the settings as links carry them; "" is the default.
func (s Settings) String() string {
	var parts, last []string
	for line := range strings.SplitSeq(s.Lines, "\n") {
		key, value, _ := strings.Cut(line, ":")
		value = strings.TrimSpace(value)
		switch {
		case line == "":
			continue
		case key == "workers" && s.Count() > 0:
			value = strconv.Itoa(s.Count())
		case key == "limiter" && s.Limits().Name != "":
			value = s.Limits().Name
		case key == "indexes" && value == "":
			last = []string{"index:off"}
			continue
		}
		parts = append(parts, key+":"+value)
	}
	if parts = append(parts, last...); s.Cold {
		parts = append(parts, "begin:cold")
	} else if s.Reconciled {
		parts = append(parts, "begin:reconciled")
	}
	if text := strings.Join(parts, ","); strings.Count(text, ",") < max(len(parts), 1) {
		return text
	}
	return strings.Join(parts, ";") + ";"
}

// Workers is s with so many workers of the usual names.
func (s Settings) Workers(n string) Settings {
	many, err := strconv.Atoi(n)
	if err != nil {
		return s
	}
	return s.With("workers", workerNames(many))
}

// Index is s with the usual index, or with none.
func (s Settings) Index(on bool) Settings {
	if on {
		return s.With("indexes", usual["indexes"])
	}
	return s.With("indexes", "")
}

// Limiter is s with one of LimiterNames.
func (s Settings) Limiter(name string) Settings {
	i := slices.Index(LimiterNames(), name)
	if i < 0 {
		return s
	}
	return s.With("limiter", limiters[i].value())
}

// defaultLimiters names, for each queue, the rate limiter that its library uses by default.
var defaultLimiters = map[string]string{sim.ClientGoQueue: "bucket", sim.PriorityQueue: "exponential"}

// ClientGo returns the settings with client-go's queue and rate limiter.
func ClientGo() Settings { return Settings{}.Limiter(defaultLimiters[sim.ClientGoQueue]) }

// FollowQueue gives s the default limiter of its queue, unless the user has chosen a limiter
// now or in the previous settings.
func FollowQueue(s, previous Settings) Settings {
	if s.Get("limiter") != previous.Get("limiter") || previous.Limits().Name != defaultLimiters[previous.Get("queue")] {
		return s
	}
	return s.Limiter(defaultLimiters[s.Get("queue")])
}

// Count is how many workers there are, of those that are called W1, W2 and so on; 0 where they are
// called otherwise or there are more than the menu has.
func (s Settings) Count() int {
	for n := 1; n <= MaxWorkers; n++ {
		if s.Get("workers") == workerNames(n) {
			return n
		}
	}
	return 0
}

// Limits is the limiter; one that the menu does not have has no name.
func (s Settings) Limits() Limiter {
	for _, l := range limiters {
		if l.value() == s.Get("limiter") {
			return l
		}
	}
	l, err := Lesson(s, sim.Newest())
	if err != nil {
		return limiters[0]
	}
	c := l.Config(sim.Newest())
	return Limiter{Base: c.Base, Max: c.Max, QPS: c.QPS, Burst: c.Burst, FastSlow: c.FastSlow}
}

func rate(f float64) string { return strconv.FormatFloat(f, 'g', -1, 64) }
