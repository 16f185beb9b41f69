package scenarios

import "testing"

func TestLimiterPresets(t *testing.T) {
	for _, c := range []struct{ header, delay string }{
		{"queue: client-go", "5ms"},
		{"limiter: controller-runtime", "5ms"},
		{"limiter: client-go", "1s"},
		{"limiter: qps=10 burst=100", "1s"},
		{"limiter: client-go burst=10", "10s"},
	} {
		l, err := Parse("x.iq", "id: x\n"+c.header+"\n\nAddRateLimited k{1..110}\n----\nheap=[... k110@"+c.delay+"]\n")
		if err != nil {
			t.Fatal(err)
		}
		if failures := l.Check(); failures != nil {
			t.Errorf("%s: %v", c.header, failures)
		}
	}
}
