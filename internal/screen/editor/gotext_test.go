package editor

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
)

const (
	figureCommand = "informerscope run --figure queue.html -- go run ."
	// The program's string would make it pass for kubectl's output.
	goProgram = "// Copyright\npackage main\n\nconst pod = `\napiVersion: v1\nkind: Pod\n`\n\nfunc main() {}\n"
)

func TestAGoProgramGetsTheCommandThatDrawsIt(t *testing.T) {
	h := newHost(t)
	h.write(goProgram)
	if len(h.Marks) != 1 || h.Marks[0].Line != 2 {
		t.Fatalf("got the problems %v, want one on line 2", h.Marks)
	}
	h.wantText("this is Go code: save it in a module and run " + figureCommand)
	h.Teller = tell.Teller{Say: text.For("zh").Text, Lang: "zh"}
	h.wantText("这是 Go 代码：请把它保存到一个 Go 模块中，然后运行 " + figureCommand)

	if _, err := files.ReadFile("main.go", goProgram, nil); err == nil || !strings.HasSuffix(err.Error(), figureCommand) {
		t.Errorf("opening the file: got %v", err)
	}
}
