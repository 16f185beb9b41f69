package scenarios

import "github.com/informerscope/informerscope/internal/kindname"

func (p *parser) checkKind(kind string) error {
	if !kindname.IsName(kind) {
		return p.fail("%q is not a kind: expected a name such as Endpoints or Node", kind)
	}
	return nil
}
