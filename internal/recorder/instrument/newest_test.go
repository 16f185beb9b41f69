package instrument

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/listing/upstream"
)

func TestTheNewestSupportedVersionsAreTheListedOnes(t *testing.T) {
	for library, listed := range map[*Library]string{ClientGo: upstream.ClientGoVersion, ControllerRuntime: upstream.ControllerRuntimeVersion} {
		if !strings.HasPrefix(listed, fmt.Sprintf("v0.%d.", library.Newest)) {
			t.Errorf("the hooks of %s support up to v0.%d, but the listings show %s", library.Module, library.Newest, listed)
		}
	}
}
