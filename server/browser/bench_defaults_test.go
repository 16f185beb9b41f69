//go:build browser && bench

package browser

import "flag"

func init() {
	cpuSavers = nil
	flag.BoolFunc("software-compositing", "paint pages without the emulated GPU", func(string) error {
		cpuSavers = append(cpuSavers, softwareCompositing)
		return nil
	})
}
