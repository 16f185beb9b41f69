package scenarios

import "github.com/informerscope/informerscope/core/objectfields"

// MaxSpread bounds how many keys one command may stand for.
const MaxSpread = objectfields.MaxSpread

// Spread returns the keys that "k{1..100}" stands for; any other key is itself.
func Spread(key string) ([]string, error) { return objectfields.Spread(key) }
