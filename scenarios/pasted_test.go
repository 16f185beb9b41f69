package scenarios

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/objectfields"
)

const (
	aroundObject = "id: x\nindexes: app=.metadata.labels['app'] port=.spec.ports[?(@.n >= 80)].n\n\ncreate p1\n%sstart\nrun until idle\nByIndex app web => 1\nByIndex port 443 => 1\n"
	readmeYAML   = "apiVersion: v1\ndata:\n  readme: |\n    ```\n    $ ls\n    Warning: x\n    ```\nmetadata:\n  labels: {app: web}\nspec:\n  ports: [{\"n\": 443}]\n"
	readmeJSON   = `{"apiVersion":"v1","data":{"readme":"` + "```\\n$ ls\\nWarning: x\\n```\\n" + `"},"metadata":{"labels":{"app":"web"}},"spec":{"ports":[{"n":443}]}}`
)

func withMargin(margin, text string) string {
	return margin + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n"+margin) + "\n"
}

// pastes returns a text with what people copy along with it.
func pastes(text string) []string {
	fenced := "```yaml\n" + text + "```\n"
	return []string{
		text, fenced, withMargin("> ", fenced), withMargin("    ", fenced), withMargin("\x1b[0m", text),
		"Here it is:\n\n" + fenced + "\nThanks!\n", "<details>\n内容如下：\n~~~\n" + text + "~~~\n</details>\n",
		"me@host:~$ cat x\n" + text + "me@host:~$ \n", "~/shop on main\n❯ cat x\n" + text + "~/shop on main\n❯\n", "```\nPS C:\\> cat x\n" + text + "```\n",
	}
}

func TestPastedScenariosAndObjectsReadLikeCleanOnes(t *testing.T) {
	objects := append(pastes(readmeYAML), pastes(strings.ReplaceAll(readmeJSON, ",", ",\n  ")+"\n")...)
	objects = append(objects, withMargin("| ", "```\n$ kubectl get pod\n"+readmeYAML+"```"),
		"$ kubectl get pod \\\n  -o yaml\nWarning: old\n"+strings.Replace(readmeYAML, "spec:", "Warning: old\nspec:", 1))
	for _, object := range objects {
		for _, text := range pastes(fmt.Sprintf(aroundObject, object)) {
			l, err := Parse("x.iq", text)
			if err != nil {
				t.Fatalf("%v:\n%s", err, text)
			}
			got := objectfields.FromBody(l.Items[1].Calls[0].Command.Body).Content
			if got != readmeJSON || len(l.Items) != 6 || l.Update() != text {
				t.Fatalf("got %d steps and %s:\n%s", len(l.Items), got, text)
			}
			mustHold(t, text)
		}
	}
}

func TestErrorsInAPasteNameTheLineAsPasted(t *testing.T) {
	for _, mistake := range []string{"Error from server: HERE.\n", "creat HERE\n```\nspec: {}\n```\n", "```\n$ cat\nspec:\n  a: HERE: x\n```\n", "```\nspec: {}\n... HERE\n```\n"} {
		for _, text := range pastes(fmt.Sprintf(aroundObject, mistake)) {
			_, err := Parse("x.iq", text)
			want := 1 + strings.Count(text[:strings.Index(text, "HERE")], "\n")
			if at, ok := errors.AsType[*Error](err); !ok || at.Line != want {
				t.Fatalf("got %v, want line %d:\n%s", err, want, text)
			}
		}
	}
}

func TestTheLastLineBreakStartsNoLine(t *testing.T) {
	text := "id: x\n\nAdd a\n" + strings.Repeat("#\n", MaxLines-3)
	mustHold(t, text)
	if _, err := Parse("x.iq", text+"#"); err == nil || !strings.Contains(err.Error(), "5001 lines") {
		t.Errorf("got %v", err)
	}
}
