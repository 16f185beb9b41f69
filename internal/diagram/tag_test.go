package diagram

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

func numberedKeys(format string, n int) (keys []string) {
	for i := range n {
		keys = append(keys, fmt.Sprintf(format, i))
	}
	return keys
}

func TestTagsCanBeGuessed(t *testing.T) {
	for keys, want := range map[string]string{
		"a,default/p1,p10,db":                  "a p1 p10 db",
		"pod-1,p1":                             "p-1 p1",
		"pod-a,pod-b,web-0,my-node1":           "a b w-0 m1",
		"shop/web-0,blog/web-0":                "w-0 b0",
		"x/pod-12,y/pod-12,z/pod-12,x/pod-1":   "p12 y12 z12 p1",
		"frontend,frontend-blue,frontend-back": "f… fb f-b",
		"web-7d9f-x2k4p,web-7d9f-x2k4q,web-2":  "x2k 4q w-2",
		"web-7d9f-2k4pq,web-7d9f-24567":        "2k w",
		"订单服务,支付服务,订单服务乙,订单-2":                 "订 支 乙 订2",
		"<script>,**bold**,`code`":             "s… b… c…",
		"a,a ,\u0430":                          "a a-a \u0430…",
		"pod-0003,pod-0000,pod-0120":           "p3 p0 120",
		"pl,pI":                                "pl p…",
		strings.Repeat("long", 60) + "-7":      "l7",
	} {
		all := strings.Split(keys, ",")
		legend := NewLegend(all)
		var got []string
		for _, key := range all {
			got = append(got, legend.Tag(key))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %q, want %s", keys, got, want)
		}
	}
}

func TestTagsKeepThePartThatDiffers(t *testing.T) {
	for format, want := range map[string]string{
		"Order-%d2031-05-06:07:08:09.0100": "0 1 2 3 4 5 6 7 8 9 10 11 12 13",
		"shop/db-%d-backup":                "0 1 2 3 4 5 6 7 8 9 10 11 12 13",
		"job%dOfTheNight.yaml":             "0 1 2 3 4 5 6 7 8 9 10 11 12 13",
	} {
		keys := numberedKeys(format, 14)
		legend := NewLegend(append(keys, "cleanup"))
		var got []string
		for _, key := range keys {
			got = append(got, legend.Tag(key))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %q, want %s", format, got, want)
		}
	}
	legend := NewLegend(numberedKeys("Order-%d2031-05-06:07:08:09.0100", 14))
	if got := legend.Token(legend.Keys()[7]).Fit(SmallToken, 120).Tag; got != "Order-7…" {
		t.Errorf("a wider token says %q", got)
	}
}

func TestTagsAreDistinctStableAndFit(t *testing.T) {
	for name, keys := range map[string][]string{
		"ordinals":   numberedKeys("default/web-%d", 5000),
		"generated":  numberedKeys("shop/web-7d9f8-x%04d", 2000),
		"namespaces": numberedKeys("team-%d/config", 1000),
		"Chinese":    numberedKeys("订单%d服务", 200),
		"long":       numberedKeys(strings.Repeat("w", 240)+"%dm", 50),
		"odd":        {"", " ", "/", "ns/", "-", "---------", "\xff", "a", "a\u200b", "\u202ea", "\u0301", "WWW", "😀😀", "a\nb"},
	} {
		legend := NewLegend(keys[:min(len(keys), scannedKeys)])
		owners := map[string]string{}
		for _, key := range keys {
			tag := legend.Tag(key)
			if other, taken := owners[tag]; taken {
				t.Errorf("%s: %q and %q share the tag %q", name, key, other, tag)
				break
			}
			owners[tag] = key
			if tag == "" || tag != draw.Plain(tag) || draw.TextWidth(tag, TagSize, true, false) > SmallToken {
				t.Errorf("%s: the tag %q of %q does not fit a token", name, tag, key)
				break
			}
		}
		for tag, key := range owners {
			if got := legend.Tag(key); got != tag {
				t.Errorf("%s: the tag of %q changed from %q to %q", name, key, tag, got)
				break
			}
		}
	}
}

func TestAKeyInUseKeepsItsTagThroughALongWatch(t *testing.T) {
	var legend Legend
	legend.Tag("shop/web-0")
	want := legend.Tag("blog/web-0")
	for _, key := range numberedKeys("job-%d", 3*maxTags) {
		if tag := legend.Tag(key); tag == "" || tag == want {
			t.Fatalf("%s has the tag %q", key, tag)
		}
		if got := legend.Tag("blog/web-0"); got != want {
			t.Fatalf("after %s, the tag changed from %q to %q", key, want, got)
		}
	}
	if n := max(len(legend.tags.byKey), len(legend.tags.owners)/2); n > maxTags { // each has a tag and a name
		t.Errorf("the legend holds %d tags, want at most %d", n, maxTags)
	}
}

func TestArbitraryTagsNeverRunOut(t *testing.T) {
	fitting := 0
	for serial := range arbitraryTags {
		if tag := arbitraryTag(serial); fitsToken(tag) && !misleads(tag) {
			fitting++
		}
	}
	if fitting <= maxTags {
		t.Errorf("%d tags of three letters fit a token, want more than %d", fitting, maxTags)
	}
}
