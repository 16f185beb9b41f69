package route

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/server/room"
)

// The room ends the presenter's connection if a link has a parameter that it does not know.
func TestTheRoomTakesEveryParameterThatAPresenterCanSend(t *testing.T) {
	personal := []string{"embed", "code", "side", "speed", "predict", "present", "lang", "theme"}
	for _, param := range Params() {
		if _, ofFrame := framed[param.Name]; !ofFrame && !slices.Contains(personal, param.Name) && !slices.Contains(room.Shown, param.Name) {
			t.Errorf("the room does not take %s", param.Name)
		}
	}
}
