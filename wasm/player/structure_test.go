package player

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/scenarios/viewname"
)

func TestALoneStructureCanBeForked(t *testing.T) {
	p := opened("#s=delete-unknown&step=1")
	fork, ok := p.app().WhatIf()
	if !ok {
		t.Fatal("the figure cannot be forked")
	}
	p = opened(fork.String())
	if verbs := offered(p); !slices.Contains(verbs, "Replace") || slices.Contains(verbs, "AddAfter") {
		t.Errorf("the forms are %v", verbs)
	}
	for _, m := range []Msg{OpenForm{Verb: "Replace"}, FillIn{Field: "objects", Value: "x1 default/pod-b"}, Give{}, Write{Text: "pop()"}, Give{}, Write{Text: "Add x1 n1"}, Give{}} {
		p.Update(noon, m)
	}
	const want = "F=[x1:[Replaced@3 Added@4] pod-a:[Deleted(DFSU)@1]]  S={pod-a@1 pod-b@2}"
	for _, q := range []*Player{p, opened(p.Hash.String())} {
		if got := q.Head.Line.Head().Line("F", "S"); got != want || q.Plan() != viewname.Replace {
			t.Errorf("%s shows %s in the view %s, want %s", q.Hash, got, q.Plan(), want)
		}
	}
	for _, a := range p.Playground().Groups[0].Actions {
		if err := p.Head.World.Refuses(a.Command); err != nil {
			t.Errorf("the button %s: %v", a.Label, err)
		}
	}
}
