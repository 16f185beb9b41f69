package timeline

import (
	"github.com/informerscope/informerscope/core/trace"
)

// Telling returns the importance of an op among the other ops of its step.
//
// Deprecated: Use [trace.Op.Weight].
func Telling(op trace.Op) int { return op.Weight() }
