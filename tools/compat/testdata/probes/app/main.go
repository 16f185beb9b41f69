// Command app runs the web app without a browser.
//
//	links          prints what links open, and the replies of the embed protocol
//	progress FILE  loads browser progress, one entry per line, and prints the entries that survive
package main

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"log"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/hostpage"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

func main() {
	switch os.Args[1] {
	case "links":
		lessons()
		otherLinks()
		screenLinks()
		protocol()
	case "progress":
		stored, err := os.ReadFile(os.Args[2])
		if err != nil {
			log.Fatal(err)
		}
		printProgress(strings.Fields(string(stored)))
	}
}

func newApp(storage map[string]string) *router.Router {
	p := router.New(screen.Env{Text: text.In, Kept: func(key string) string { return storage[key] }})
	p.Update(time.Time{}, router.Preferred{Prefs: screen.Prefs{Lang: "en"}})
	return p
}

// open follows a link and prints the page, the step and a hash of the events up to that step.
func open(p *router.Router, link string) {
	p.Update(time.Time{}, screen.Opened{Hash: link})
	fmt.Printf("%s\t%s", link, p.Hash.Page)
	if p.Bad && p.Notice() != "" {
		fmt.Print(" error")
	}
	if s := p.Shown(); s != nil && p.Head() != nil {
		rec, events := s.Recorder(), sha256.New()
		for seq := rec.Oldest(); seq <= s.Seq; seq++ {
			e := rec.Event(seq)
			fmt.Fprintln(events, e.At, e.Op.String(), rec.Text(e.Key), rec.ActorName(e.Actor))
		}
		fmt.Printf(" %d %d:%.4x", p.Head().Step, s.Seq, events.Sum(nil))
	}
	fmt.Println()
}

func lessons() {
	for _, l := range scenarios.List() {
		p := newApp(nil)
		open(p, "#s="+l.Number+"&step=1")
		fmt.Printf("lesson %s\t%s %s %s\n", l.Number, p.Head().Lesson.ID, p.Head().Engine, p.Head().Queue())
		for n, item := range l.Items {
			if item.Beat != "" {
				fmt.Printf("%s @%s\t%d\n", l.ID, item.Beat, n)
			}
			if item.Gate != nil {
				fmt.Printf("%s ?%s\n", l.ID, item.Gate.ID)
			}
		}
		sides := l.Sides()
		if older := l.Fallback(); older != nil { // released links name that engine
			sides = append(sides, older.Sides()...)
		}
		for _, side := range sides {
			for n := range l.Items {
				open(p, fmt.Sprintf("#s=%s&engine=%s&queue=%s&step=%d", l.ID, side.Engine, side.Queue, n))
			}
		}
	}
	for _, x := range scenarios.Exercises() {
		open(newApp(nil), "#ex="+x.ID)
	}
}

func otherLinks() {
	for _, param := range route.Params() {
		fmt.Println("parameter", param.Name)
		for _, value := range param.Values {
			if _, problems := route.Parse("#" + param.Name + "=" + value); len(problems) == 0 {
				fmt.Printf("parameter %s=%s\n", param.Name, value)
			}
		}
	}
	for _, link := range []string{
		"#embed&s=dirty-and-processing&from=2&to=5",
		"#s=dirty-and-processing&step=2&part=1",
		"#s=forgotten-done&t=1s",
		"#s=gone-relist&compare=all&step=3",
		"#p=play&s=forgotten-done&step=3&if=1%3AAdd+a%3B+W1+Done+a",
		"#s=dirty-and-processing&if=2%3AAdd+b%3B+Add+c%0A1.3%3AAdd+d",
		"#z=Add+a%3B+W3+Get%3B+AddRateLimited+a&set=workers%3A3",
	} {
		open(newApp(nil), link)
	}
	for _, path := range scenarios.Paths() {
		open(newApp(nil), "#p=teach&of="+path.ID)
	}
	for _, part := range scenarios.Course() {
		open(newApp(nil), "#p=quiz&seed=1&of="+part.ID)
	}
}

// screenLinks prints the page and the parameters that links pass to the screens without a timeline.
func screenLinks() {
	for _, link := range []string{
		"#p=start", "#p=start&step=4", "#p=start&step=9",
		"#p=changes", "#p=changes&rec=sample", "#p=changes&rec=file", "#p=changes&rec=watch.jsonl&finding=2",
		"#embed&p=changes&rec=https%3A%2F%2Fexample.com%2Fwatch.jsonl.gz&finding=fight",
		"#p=controller&rec=case-1", "#p=controller&rec=case-2", "#p=controller&rec=case-3",
		"#p=controller&rec=sample&finding=2&tab=evidence&occurrence=3",
		"#embed&p=controller&rec=https%3A%2F%2Fexample.com%2Fbug.jsonl.gz&finding=1",
	} {
		hash, problems := route.Parse(link)
		fmt.Printf("%s\t%s embed=%v step=%d %s, %d problems\n", link, hash.Page, hash.Embed, hash.Step, hash.Viewer, len(problems))
	}
}

// protocol prints the fields of every reply to each call, with the values that are not wording.
func protocol() {
	pinned := []string{"protocol", "id", "index", "scenario", "page", "engine", "queue", "lang", "marker", "state", "t"}
	for _, call := range []string{
		`"ping"`, `"getState"`, `"play"`, `"pause"`, `"seek","step":4`, `"step","n":-1`, `"set","set":{"lang":"zh"}`,
		`"load","scenario":"forgotten-done","step":2`, `"load","text":"id: mine\n\nAdd a\n"`, `"do","op":"Add c"`, `"unknown"`,
	} {
		p := newApp(nil)
		p.Update(time.Time{}, screen.Opened{Hash: "#embed&s=dirty-and-processing&step=2"})
		for _, effect := range p.Update(time.Time{}, hostpage.HostSays{Text: `{"protocol":"informerscope/1","id":1,"type":` + call + "}"}) {
			post, ok := effect.(hostpage.Post)
			if !ok {
				continue
			}
			var reply map[string]json.RawMessage
			if err := json.Unmarshal([]byte(post.Text), &reply); err != nil {
				log.Fatal(err)
			}
			for _, field := range slices.Sorted(maps.Keys(reply)) {
				fmt.Printf("call %s: reply %s has %s", call, reply["type"], field)
				if slices.Contains(pinned, field) {
					fmt.Printf("\t%s", reply[field])
				}
				fmt.Println()
			}
		}
	}
}

func printProgress(entries []string) {
	p := newApp(map[string]string{"informerscope.done": strings.Join(entries, " ")})
	fmt.Println(strings.ReplaceAll(p.Course.Progress().String(), " ", "\n"))
}
