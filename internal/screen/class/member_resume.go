package class

import (
	"cmp"
	"encoding/json"
	"time"

	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// PlaceKey names the presenter's place in the browser's storage, where another tab finds it after a server restart.
const PlaceKey = "informerscope.class.place"

// maxBreak is how long a class can be interrupted. After that, the presenter is starting another class.
const maxBreak = 30 * time.Minute

// place is where a presenter is. It has no secret.
type place struct {
	Address string `json:"address"` // with the display settings
	Shared  string `json:"shared"`  // "" if attendees cannot follow the screen
	Asking  bool   `json:"asking"`
	Poll    string `json:"poll,omitempty"`
	Class   int    `json:"class,omitempty"` // its number
	Code    string `json:"code"`
	Plan    string `json:"plan,omitempty"` // the file of the server's plan
	Time    int64  `json:"time"`           // in Unix seconds
}

// keepPlace stores the presenter's place if it has changed.
func (mb *Member) keepPlace() {
	c := mb.Model
	isAboutToResume := !c.hasJoined && (c.State != Over || mb.Hash.Page == "home") // an outdated link opens the home page
	if isAboutToResume || c.Why == takenOver {
		return
	}
	now := place{Address: mb.CurrentLink(), Shared: mb.SharedLink(), Asking: mb.QuestionOpen(), Code: c.Code, Plan: mb.serverPlan()}
	now.Poll, now.Class = mb.asking.Tally.Vote, mb.class
	if now == mb.kept {
		return
	}
	mb.kept = now
	now.Time = mb.Now.Unix()
	text, _ := json.Marshal(now) // of strings and numbers
	mb.Emit(effect.Keep{Name: PlaceKey, Text: string(text)})
}

func (mb *Member) storedPlace() (last place) {
	_ = json.Unmarshal([]byte(mb.Kept(PlaceKey)), &last) // another browser has no place
	return last
}

// continuePoll makes a presenter who has just opened the page go on with a poll, unless its class has ended since.
func (mb *Member) continuePoll(name string) {
	mb.asking.Tally.Vote, mb.class = name, mb.storedPlace().Class
}

// resume takes a presenter who has just opened the page to the class's link. If there is none, because the server has
// restarted, it returns to the stored place. A link to another screen than the server's first one stays.
func (mb *Member) resume(shared string) {
	isFirstPage := mb.Hash.Page == "home" || mb.Hash.Page == link.LivePage && shared == ""
	isFirstScreen := isFirstPage && mb.Hash.Stop == 0 // or else a stop of the plan was reloaded
	if shared == "" {
		if isFirstScreen && !mb.resumeStored() {
			mb.beginPlan()
		}
		return
	}
	mb.continuePoll(mb.Model.View.Poll)
	fragment, _ := splitState(shared)
	h, _ := route.Parse(fragment)
	isSamePage := h.Page == mb.Hash.Page && h.Of == mb.Hash.Of
	isReloaded := isSamePage && (mb.Shows(mb.Quiz) || mb.sharedHash() == h)
	if isFirstScreen || isReloaded && fragment != shared {
		mb.openShared(shared, mb.display())
	}
	mb.Ask.Open = mb.SharedLink() == shared && mb.roomAsks()
}

func (mb *Member) display() route.Hash {
	display := mb.Hash.Elsewhere()
	display.Present = mb.InRoom()
	return display
}

// resumeStored reports whether the presenter has a recent place, in the same plan if the server has one.
func (mb *Member) resumeStored() bool {
	last := mb.storedPlace()
	if mb.Now.Sub(time.Unix(last.Time, 0)) > maxBreak {
		return false
	}
	if mb.sentPlan != nil && last.Plan != mb.serverPlan() {
		return false
	}
	mb.restoreFile()
	mb.continuePoll(last.Poll)
	address, _ := route.Parse(last.Address)
	mb.openShared(cmp.Or(last.Shared, last.Address), address.Elsewhere())
	mb.Ask.Open = last.Asking && mb.Gate() != nil
	mb.Model.hasNewCode = last.Code != mb.Model.Code
	return true
}

// withOwnComments returns the controller of a shared link as the presenter wrote it, if this browser still has that.
func (mb *Member) withOwnComments(program string) string {
	address, _ := route.Parse(mb.storedPlace().Address)
	if address.WithoutComments().Program == program {
		return address.Program
	}
	return program
}

// fileKey names the presenter's last own scenario in the browser's storage. A restarted server no longer has it.
const fileKey = "informerscope.class.file"

// maxKeptFile limits that scenario, in bytes, so that it leaves room for the plan and the results.
const maxKeptFile = 256 << 10

func (mb *Member) keepFile(f plan.File) {
	if text, _ := json.Marshal(f); len(text) <= maxKeptFile { // of strings
		mb.Emit(effect.Keep{Name: fileKey, Text: string(text)})
	}
}

// restoreFile puts that scenario on the shelf.
func (mb *Member) restoreFile() {
	var f plan.File
	if json.Unmarshal([]byte(mb.Kept(fileKey)), &f) == nil {
		mb.shelf.put(f)
	}
}
