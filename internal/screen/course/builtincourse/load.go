//go:build ondemand

package builtincourse

import "github.com/informerscope/informerscope/scenarios"

func init() { scenarios.LoadCourse() }
