package room

import (
	"errors"
	"fmt"
	"strings"
	"testing"
)

const (
	speak  = `{"v":1,"type":"speak","code":"ABC234","lead":"the-secret"}`
	cue    = `{"v":1,"type":"cue","data":%q}`
	press  = `{"v":1,"type":"press","data":%d}`
	upload = `{"v":1,"type":"file","digest":"%032x","data":%q}`
)

func frameOf(r *Room, id ID) string {
	frame, _ := r.Frame(id)
	return string(frame)
}

func TestASpeakerViewChangesNothingForTheClass(t *testing.T) {
	r, presenter, followers := class(t, 1)
	must(t, r, presenter, show, "s=owns", 3)
	before, version := r.Frame(followers[0])
	speaker, err := enter(r, speak, here, noon)
	if err != nil {
		t.Fatal(err)
	}
	r.SetPlan([]byte(`"the plan"`), "")
	r.SetPlan(nil, "a problem")
	must(t, r, presenter, cue, "the notes"+strings.Repeat(".", MaxFrame))
	for n := range maxPresses + 1 {
		must(t, r, speaker, press, n)
	}
	if after, now := r.Frame(followers[0]); string(after) != string(before) || now != version {
		t.Errorf("an attendee gets %s", after)
	}
	if got := frameOf(r, speaker); !strings.Contains(got, `"led":true,"cue":"the notes`) {
		t.Errorf("the speaker view gets %.80s", got)
	}
	v := r.View(presenter)
	if last := v.Presses[len(v.Presses)-1]; v.Followers != 1 || v.Speaker != speaker || len(v.Presses) != maxPresses || last.N != maxPresses+1 || v.PlanProblem != "a problem" {
		t.Errorf("the presenter gets %+v", v)
	}
	if first, second := frameOf(r, presenter), frameOf(r, presenter); !strings.Contains(first, `"plan":"the plan"`) || strings.Contains(second, "the plan") {
		t.Errorf("the presenter must get the last good plan once, got %s and %s", first, second)
	}
	r.Leave(presenter)
	if got := frameOf(r, speaker); !strings.Contains(got, `"led":false`) {
		t.Errorf("without a presenter, the speaker view gets %.80s", got)
	}
	if presenter, _ = enter(r, lead, here, noon); !strings.Contains(frameOf(r, presenter), "the plan") {
		t.Error("a presenter who reloads gets no plan")
	}
}

func TestEachRoleSendsOnlyItsOwnMessages(t *testing.T) {
	r, presenter, followers := class(t, 1)
	if _, err := enter(r, strings.Replace(speak, secret, code, 1), here, noon); !errors.Is(err, WrongCode) {
		t.Errorf("a speaker view without the secret: %v", err)
	}
	speaker, _ := enter(r, speak, here, noon)
	for _, c := range []struct {
		id    ID
		frame string
		want  Refusal
	}{
		{followers[0], fmt.Sprintf(cue, "x"), NotPresenter},
		{followers[0], fmt.Sprintf(upload, 1, "x"), NotPresenter},
		{followers[0], fmt.Sprintf(press, 1), Malformed},
		{speaker, fmt.Sprintf(vote, 1, 0), Malformed},
		{speaker, fmt.Sprintf(show, "s=owns", 0), Malformed},
		{presenter, `{"v":1,"type":"file","digest":"../x","data":1}`, Malformed},
	} {
		if err := r.Take(c.id, []byte(c.frame), noon); !errors.Is(err, c.want) {
			t.Errorf("%d sends %s: got %v, want %v", c.id, c.frame, err, c.want)
		}
	}
	for range maxSpeakers - 1 {
		_, _ = enter(r, speak, here, noon)
	}
	if _, err := enter(r, speak, here, noon); !errors.Is(err, Full) {
		t.Errorf("one speaker view too many: %v", err)
	}
}

func TestTheOldestScenarioMakesRoom(t *testing.T) {
	r, presenter, _ := class(t, 0)
	must(t, r, presenter, upload, 0, "small")
	must(t, r, presenter, show, fmt.Sprintf("src=file&files=%032x", 0), 0)
	if got := string(r.File(fmt.Sprintf("%032x", 0))); got != `"small"` {
		t.Fatalf("the file is %s", got)
	}
	for n := 1; n <= 3; n++ {
		r.files.sent.add(file{digest: fmt.Sprintf("%032x", n), data: make([]byte, MaxUpload-1)})
		must(t, r, presenter, show, fmt.Sprintf("src=file&files=%032x", n), 0)
	}
	for n, want := range []bool{false, false, true, true} {
		if has := r.File(fmt.Sprintf("%032x", n)) != nil; has != want {
			t.Errorf("file %d is kept: %t", n, has)
		}
	}
}
