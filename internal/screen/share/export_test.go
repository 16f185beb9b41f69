package share

import "github.com/informerscope/informerscope/internal/ui/standalone"

func (rc *Recorder) StandaloneCode() standalone.Code   { return rc.standaloneCode() }
func (rc *Recorder) RecordedFigure() standalone.Figure { return rc.recordedFigure() }
