package script

import (
	"regexp"
	"strings"
)

// pendingOwner is a call of SetControllerReference or SetOwnerReference that waits for its Create.
// Create makes the object and sends it in one statement, so the call cannot name the child.
type pendingOwner struct {
	variable    string
	plain       bool
	line, depth int
}

const misplacedOwner = "set the owner before the object is created: put this call on its own line above Create, or add owner=w to Create"

var ownerCall = regexp.MustCompile(`^(?:(?:_|err) :?= )?(?:\w+\.)?Set(Controller|Owner)Reference[ (] *&?(\w+)[^{]*$`)

// setOwner reads the line if it is such a call, and reports whether it was.
func (p *parser) setOwner() bool {
	if !strings.Contains(p.rest, "Reference") {
		return false
	}
	call := ownerCall.FindStringSubmatch(p.rest)
	if call == nil {
		if strings.Contains(p.rest, "SetControllerReference(") && !strings.Contains(p.rest, `"`) {
			p.fail(misplacedOwner)
		}
		return false
	}
	p.lookup(call[2], false)
	p.owner, p.rest = pendingOwner{call[2], call[1] == "Owner", p.line, p.depth}, ""
	return true
}

// checkOwnerUsed fails at the end of a block in which no Create followed the call.
func (p *parser) checkOwnerUsed() {
	if p.owner.variable != "" && p.owner.depth == p.depth {
		p.line = p.owner.line
		p.fail(misplacedOwner)
	}
}
