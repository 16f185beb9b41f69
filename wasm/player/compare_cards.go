package player

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/wasm/tell"
)

// cutColumn splits the ID of a token in a comparison, such as "key:a|priority". For any other ID, column is "".
func (p *Player) cutColumn(id string) (token, column string) {
	for _, name := range p.Compared() {
		if token, found := strings.CutSuffix(id, "|"+name); found {
			return token, name
		}
	}
	return id, ""
}

// comparedCards describes each token by the state of its own column, and names that column.
func (p *Player) comparedCards(ids []string) []string {
	cards := make([]string, len(ids))
	for i, id := range ids {
		token, column := p.cutColumn(id)
		column = cmp.Or(column, p.Column(p.Head))
		s, _ := p.ZoneState(column)
		if card := p.Teller().Cards(new(tell.Listing), s, p.Moment(), []string{token})[0]; card != "" {
			cards[i] = column + p.T("join.colon") + card
		}
	}
	return cards
}
