package render

import (
	"github.com/informerscope/informerscope/internal/figure/program"
	programfigure "github.com/informerscope/informerscope/internal/figure/program/figure"
	"github.com/informerscope/informerscope/server/cli"
)

// openProgram reads the recording of "informerscope run --figure".
func (f *flags) openProgram(name string) (*programfigure.Figure, error) {
	if f.Anonymise {
		return nil, cli.Usagef("--anonymise cannot be used with a program's figure, because its source cannot be anonymised: edit the names in the program instead")
	}
	if err := f.reject("does not apply to a program's figure", "engine", "queue", "informer", "controller", "key", "playable", "base"); err != nil {
		return nil, err
	}
	recording, err := program.Read(name)
	if err != nil {
		return nil, err
	}
	shown, err := programfigure.New(recording)
	if err == nil && f.View != "" {
		err = shown.Offers(f.View)
	}
	return shown, err
}
