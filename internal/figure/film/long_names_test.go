package film_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/scenarios"
)

const longNames = `id: long
title: Indexer
view: store
indexes: namespace nodeName
server: production-payments/checkout-api-7d9f8b6c5d-x2k4p@1/ip-10-0-12-34.ec2.internal ` +
	`production-payments/checkout-api-7d9f8b6c5d-9qwzt@2/ip-10-0-56-78.ec2.internal ` +
	`kube-system/coredns-5d78c9869d-lm4bx@3/ip-10-0-56-78.ec2.internal ` +
	`monitoring/prometheus-operator-7f8b9c6d4-lm5zt@4/ip-10-0-90-12.ec2.internal ` +
	`monitoring/grafana-6c7d8f9b5c-q2v8n@5/ip-10-0-12-34.ec2.internal

step list {
  start
  run until idle
}
`

func TestAnImageGrowsToShowLongNamesWithTheirNodes(t *testing.T) {
	l, err := scenarios.Parse("long.iq", longNames)
	if err != nil {
		t.Fatal(err)
	}
	f, err := film.Record(l, l.Engines[0])
	if err != nil {
		t.Fatal(err)
	}
	for _, layout := range film.Layouts {
		for _, lang := range scenarios.Languages {
			shapes := f.Frame(1, film.Look{Layout: layout, Lang: lang}).Shapes
			isOnToken := func(s draw.Shape) bool { return s.Key != "" }
			words := draw.Lines(slices.DeleteFunc(slices.Clone(shapes), isOnToken))
			nodes := strings.Count(words, "nodeName: ip-10-0-")
			names := strings.Count(draw.Lines(shapes), "*7d9f8b6c5d-x2k4p*") // the second line of each token
			tokens := 0                                                      // in the store and in both indexes
			for _, s := range shapes {
				if diagram.IsBody(&s) && s.W >= diagram.SmallToken-1 && strings.HasSuffix(s.Key, "x2k4p") {
					tokens++
				}
			}
			if nodes != 5 || names != 3 || tokens != 3 || strings.Contains(words, "…") || strings.Contains(words, "open:list:") {
				t.Errorf("%s, %s: %d of 5 nodes, and the first Pod has %d whole names and %d of 3 tokens:\n%s", layout, lang, nodes, names, tokens, words)
			}
		}
	}
}
