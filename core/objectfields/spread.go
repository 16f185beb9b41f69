package objectfields

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/text/quantity"
)

// MaxSpread bounds how many keys one command may stand for.
const MaxSpread = 1000

// Spread returns the keys that "k{1..100}" stands for; any other key is itself.
func Spread(key string) ([]string, error) {
	head, rest, ok := strings.Cut(key, "{")
	span, tail, closed := strings.Cut(rest, "}")
	if !ok || !closed {
		return []string{key}, nil
	}
	from, to, err := quantity.Range(span)
	if err != nil || from < 0 || to < from || to-from >= MaxSpread {
		return nil, quantity.Explain(err, fmt.Errorf("%q: expected a range of at most %d keys, such as k{1..100}", key, MaxSpread))
	}
	var keys []string
	for n := from; n <= to; n++ {
		keys = append(keys, head+strconv.Itoa(n)+tail)
	}
	return keys, nil
}
