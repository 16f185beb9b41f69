//go:build browser && bench

package browser

import "flag"

func init() {
	cpuSavers, alwaysWebGL = nil, true
	maxProfiles = 0
	flag.BoolFunc("software-compositing", "paint pages without the emulated GPU", func(string) error {
		cpuSavers = append(cpuSavers, softwareCompositing)
		return nil
	})
}
