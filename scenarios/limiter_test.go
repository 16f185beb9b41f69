package scenarios

import "testing"

func TestLimiterPresets(t *testing.T) {
	for _, c := range []struct{ header, name, delay string }{
		{"queue: client-go", "controller-runtime", "5ms"},
		{"limiter: controller-runtime", "controller-runtime", "5ms"},
		{"limiter: client-go", "client-go", "1s"},
		{"limiter: qps=10 burst=100", "client-go", "1s"},
		{"limiter: client-go burst=10", "", "10s"},
	} {
		l, err := Parse("x.iq", "id: x\n"+c.header+"\n\nAddRateLimited k{1..110}\n----\nheap=[... k110@"+c.delay+"]\n")
		if err != nil {
			t.Fatal(err)
		}
		if name, failures := l.Config("workqueue").LimiterName(), l.Check(); name != c.name || failures != nil {
			t.Errorf("%s: limiter %q, want %q; failures: %v", c.header, name, c.name, failures)
		}
	}
}
