package cli

import (
	"strings"
	"testing"
)

func TestACommandThatNeedsStepsNamesALoadScenario(t *testing.T) {
	_, err := Lesson("-", strings.NewReader("load: polling\n"))
	if err == nil || !strings.Contains(err.Error(), "is a load scenario") || !strings.HasSuffix(err.Error(), "informerscope play -") {
		t.Errorf("the error is %v", err)
	}
}
