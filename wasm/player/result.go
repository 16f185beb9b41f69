package player

import "github.com/informerscope/informerscope/wasm/tell"

// Today is the date of the last message, by the reader's clock.
func (p *Player) Today() string { return p.now.Format("2006-01-02") }

// ResultText is the result as a text.
func (p *Player) ResultText() string {
	return p.Progress().Report(p.Teller(), p.Today(), p.env.Base, p.lessonTitle)
}

// SaveResult takes the result along as a text.
type SaveResult struct{}

func (SaveResult) do(p *Player) {
	p.Share = Share{Size: p.Share.Size}
	p.take("informerscope-"+p.Today()+".txt", "text/plain", func(tell.Teller) string { return p.ResultText() }, nil)
}
