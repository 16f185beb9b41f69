package router_test

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

func TestALoneStructureCanBeForked(t *testing.T) {
	p := opened("#s=delete-unknown&step=1")
	fork, ok := p.WhatIf()
	if !ok {
		t.Fatal("the figure cannot be forked")
	}
	p = opened(fork.String())
	if verbs := offered(p); !slices.Contains(verbs, "Replace") || slices.Contains(verbs, "AddAfter") {
		t.Errorf("the forms are %v", verbs)
	}
	for _, m := range []screen.Msg{playground.OpenForm{Verb: "Replace"}, playground.FillIn{Field: "objects", Value: "x1 default/pod-b"}, playground.Give{}, playground.Write{Text: "pop()"}, playground.Give{}, playground.Write{Text: "Add x1 n1"}, playground.Give{}} {
		p.Update(noon, m)
	}
	const want = "F=[x1:[Replaced@3 Added@4] pod-a:[Deleted(DFSU)@1]]  S={pod-a@1 pod-b@2}"
	for _, q := range []*router.Router{p, opened(p.Hash.String())} {
		if got := q.Head().Line.Head().Line("F", "S"); got != want || q.Plan() != viewname.Replace {
			t.Errorf("%s shows %s in the view %s, want %s", q.Hash, got, q.Plan(), want)
		}
	}
	for _, a := range p.Playground.Buttons.Controls().Groups[0].Actions {
		if err := p.Head().World.Refuses(a.Command); err != nil {
			t.Errorf("the button %s: %v", a.Label, err)
		}
	}
}
