package diagnosis

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"io"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

const watchURL = "web%2Fsamples%2Fchanges.rec"

func (b *browser) format(name string) *browser {
	b.send(Msg{Action: "share-format", Value: name})
	return b
}

func (b *browser) lacks(text string) {
	b.Helper()
	if strings.Contains(words(b.app.View()), text) {
		b.Fatalf("%s shows %q", b.page.Hash, text)
	}
}

func TestSharingAFindingOfAWatch(t *testing.T) {
	b := open(t, "#p=changes&rec="+watchURL+"&finding=2")
	b.click("Share")
	b.sees("https://example.com/#p=changes&rec=" + watchURL + "&finding=2")
	b.lacks("upload")
	b.format("commands").sees("export WATCH --finding 2 -o report.html")
	b.format("markdown").sees("sequenceDiagram")

	b.drop("watch.json", []byte(synthetic.Watch(true)))
	b.click("Stuck deletion")
	b.click("Share")
	b.format("link").sees("upload", "example.com%2Ffinding.jsonl.gz&finding=stuck-deletion")

	summary := b.app.watch.tracker.Summary(0)
	summary.Origin.Live = true
	answer, _ := json.Marshal(summary)
	b = open(t, "#p=changes&finding=fight")
	b.send(Msg{Action: "answer", X: 200, Value: string(answer), Stream: b.effects[0].Stream})
	b.click("Share")
	b.format("commands").sees("watch -o WATCH", "--key 'deployment/shop/web'")
	b.lacks("--finding")
	b.lacks("HTML report")
}

func TestAnEmbeddedWatchShowsOneFindingIfTheLinkAsks(t *testing.T) {
	open(t, "#embed&rec="+watchURL+"&finding=2").sees("keeps changing", "Open in Informerscope")
	open(t, "#embed&rec="+watchURL+"&finding=9").sees("is not in this", "keep overwriting")
	b := open(t, "#embed&p=changes&rec=sample")
	b.send(Msg{Action: "press", Value: "ArrowDown"})
	b.sees("Objects, by owner", "keeps changing")
}

func TestTheSelectionOfAWatchIsInTheURL(t *testing.T) {
	b := open(t, "#p=changes&rec=sample")
	for _, step := range []struct{ action, value, link string }{
		{"press", "ArrowDown", "finding=2"},
		{"press", "ArrowUp", "finding=1"},
		{"tab", "evidence", "finding=1&tab=evidence"},
		{"tab", "", "finding=1"},
		{"press", "ArrowLeft", "finding=1&occurrence="},
		{"search", "ReplicaSet", ""},
		{"next-match", "1", "item="},
	} {
		if b.send(Msg{Action: step.action, Value: step.value}); step.link == "" {
			continue
		}
		if !strings.HasPrefix(b.page.Hash, "#p=changes&rec=sample&"+step.link) {
			t.Fatalf("after %v the URL is %s", step, b.page.Hash)
		}
		b.send(Msg{Action: "search"})
		b.send(Msg{Action: "tab", Value: b.app.place.Tab})
		if here, there := words(b.app.View()), words(open(t, b.page.Hash).app.View()); here != there {
			t.Errorf("%s opens\n%s\nbut was\n%s", b.page.Hash, there, here)
		}
	}
	open(t, "#p=changes&rec=sample&item=Pod/none").sees("is not in this")
}

func TestASavedCutAndReportShowTheFinding(t *testing.T) {
	const template = `<html lang="en"><title>x</title><body><main id="boot"></main></body></html>`
	for hash, headline := range map[string]string{"#rec=sample&finding=hot-loop": "reconciles itself in a loop", "#p=changes&rec=sample&finding=2": "keeps changing"} {
		b := open(t, hash)
		b.click("Share")
		b.click("Cut")
		cut := b.saved
		b.click("HTML report")
		b.send(Msg{Action: "report", Value: "HTTP 502"})
		b.sees("report.html could not be saved: HTTP 502")
		b.send(Msg{Action: "report", Files: []File{fileOf("", []byte(template)), fileOf("", []byte("program")), fileOf("", nil)}})
		b.sees("Downloading report.html")
		carried := regexp.MustCompile(`data-file="web/samples/report.rec">(.*)<`).FindSubmatch(b.saved)
		if carried == nil || string(carried[1]) != base64.StdEncoding.EncodeToString(cut) || !bytes.Contains(b.saved, []byte(headline)) {
			t.Errorf("%s: the report lacks the cut or the plain finding", hash)
		}
		unzipped, _ := gzip.NewReader(bytes.NewReader(cut))
		if lines, _ := io.ReadAll(unzipped); bytes.Contains(lines, []byte("// BUG")) {
			t.Errorf("%s: the cut has source lines that the user did not ask for", hash)
		}
		b.drop("cut.jsonl.gz", cut)
		b.sees(headline, "cut of a longer")
	}
}

func TestTheServerCutsTheWatchThatItServes(t *testing.T) {
	b := open(t, "#p=changes&rec=sample&finding=2")
	b.click("Share")
	b.click("Cut")
	want, summary := b.saved, b.app.watch.tracker.Summary(0)
	unzipped, _ := gzip.NewReader(bytes.NewReader(want))
	lines, _ := io.ReadAll(unzipped)
	summary.Origin.CanCut = true
	served, _ := json.Marshal(summary)

	b = open(t, "#p=changes&finding=2")
	answer := func(status float64, body string) (path string) {
		for _, e := range slices.Backward(b.effects) {
			if e.Type == askEffect {
				b.send(Msg{Action: "answer", X: status, Value: body, Stream: e.Stream})
				return e.Value
			}
		}
		return ""
	}
	answer(200, string(served))
	b.click("Share")
	b.click("HTML report")
	answer(404, "the file is gone\n")
	b.sees("report.html could not be saved: the file is gone")
	b.click("Cut")
	answer(0, "")
	b.sees("finding.jsonl.gz could not be saved: the server no longer answers")
	b.click("Cut")
	if path := answer(200, string(lines)); path != "cut?finding="+url.QueryEscape(summary.Findings[1].ID()) || !bytes.Equal(b.saved, want) {
		t.Errorf("asked for %q and saved %d bytes, want the %d of the cut", path, len(b.saved), len(want))
	}
	if b.click("HTML report"); b.effects[len(b.effects)-1].Type != reportEffect {
		t.Errorf("the report does not use the cut that the browser has: %v", b.effects)
	}
}

func TestACascadeOpensOnItsChain(t *testing.T) {
	const link, row = "secret-sync → Secret search-env", "Objects, by owner"
	b := open(t, "#p=changes&rec=sample&finding=rollout-loop")
	b.sees(link)
	if !b.send(Msg{Action: "resize", X: 1049, Y: 768}).Redraw {
		t.Error("the chain keeps its width")
	}
	b.send(Msg{Action: "tab"})
	b.sees(row)
	b.isAt("#p=changes&rec=sample&finding=3&tab=graph")
	open(t, b.page.Hash).sees(row)
	open(t, "#p=changes&rec=sample&item=Deployment/shop/search").sees(row)
	open(t, "#p=changes&rec=sample&finding=fight").sees(row)
}
