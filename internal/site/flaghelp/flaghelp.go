// Package flaghelp formats the list of flags for a command's help and for the manual.
package flaghelp

import "github.com/spf13/pflag"

// Usages is set.FlagUsages without the "[=true|false]" that pflag writes after each switch. That suffix would
// be on most lines, and would push every description to the right.
func Usages(set *pflag.FlagSet) string {
	plain := pflag.NewFlagSet(set.Name(), pflag.ContinueOnError)
	plain.SortFlags = set.SortFlags
	set.VisitAll(func(f *pflag.Flag) {
		shown := *f
		// A switch that is on by default keeps the suffix, because the user needs it to turn the switch off.
		if f.Value.Type() == "bool" && f.DefValue == "false" {
			shown.Value = struct{ pflag.Value }{f.Value} // hides the method IsBoolFlag
		}
		plain.AddFlag(&shown)
	})
	return plain.FlagUsages()
}
