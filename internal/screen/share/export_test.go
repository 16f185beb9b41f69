package share

import "github.com/informerscope/informerscope/internal/figure/standalone"

func (rc *Recorder) StandaloneCode() standalone.Code   { return rc.standaloneCode() }
func (rc *Recorder) RecordedFigure() standalone.Figure { return rc.recordedFigure() }
