package screen

import (
	"slices"

	"github.com/informerscope/informerscope/internal/ui/effect"
)

// The shell's messages about the browser's storage.
type (
	// StorageChanged says that another tab has stored or deleted something.
	StorageChanged struct{}
	// NotStored says that the storage is full or blocked. The text lasts as long as the page.
	NotStored effect.Keep
)

// Kept returns the text that the browser stores under a name, or "". That includes the effects of the current message.
func (c *Context) Kept(name string) string {
	if c.Env.Kept == nil {
		return ""
	}
	for _, e := range slices.Backward(c.Effects) {
		if keep, ok := e.(effect.Keep); ok && keep.Name == name {
			return keep.Text
		}
	}
	return c.Env.Kept(name)
}

// Stored follows a text that all tabs share. Its owner parses the text again whenever it has changed, and so never
// writes an outdated copy over another tab's work. The zero value has read nothing yet.
type Stored struct {
	text    string
	isRead  bool
	message int // Context.Messages at the last read
}

// Read returns the text under a name, and whether it differs from the last one that was read or written. The first
// call reports a change. Read asks the browser once for each message.
func (s *Stored) Read(c *Context, name string) (text string, isChanged bool) {
	isCurrent := s.message == c.Messages || c.Env.Kept == nil
	if s.isRead && isCurrent {
		return s.text, false
	}
	text = c.Kept(name)
	isChanged = !s.isRead || text != s.text
	*s = Stored{text, true, c.Messages}
	return text, isChanged
}

// Write stores a text under a name, or deletes it if it is "".
func (s *Stored) Write(c *Context, name, text string) {
	*s = Stored{text, true, c.Messages}
	c.Emit(effect.Keep{Name: name, Text: text})
}
