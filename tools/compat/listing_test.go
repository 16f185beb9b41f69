package main

import (
	"slices"
	"strings"
	"testing"
)

// sampleAPI has the declarations that a listing could lose. readListing accepts any Go source.
const sampleAPI = `
-- example.com/dep (dependency) --
package dep
type Base struct{ Promoted int }
func (*Base) Close() error
func (Base) seal()
type Sealed interface{ seal() }
type Hidden struct{ id string }
-- example.com/api --
package api
import "example.com/dep"
const Third, Two, Letter = 1.0 / 3, 2.0, 'a'
type Key struct{ hidden dep.Hidden }
type List struct{ items []int }
type Box[T any] struct{ value T }
type IntBox struct{ box Box[int] }
type Boxes[T any] = []Box[T]
type Conn struct{ dep.Base }
type Sealed interface{ dep.Sealed }
type result struct{ Code int }
func Run[T ~int | ~string](T, ...Conn) result { return result{} }
`

func TestAListingReportsTheSameChangesAsItsSource(t *testing.T) {
	source, err := readListing(sampleAPI)
	if err != nil {
		t.Fatal(err)
	}
	text, err := verifiedListing(source, nil)
	if err != nil {
		t.Fatal(err)
	}
	listed, err := readListing(text)
	if err != nil {
		t.Fatal(err)
	}
	for before, after := range map[string]string{
		"1.0 / 3":             "0.3333333333333333",
		"2.0":                 "2",
		"'a'":                 "97",
		"id string":           "id []byte",
		"value T":             "value []T",
		"= []Box[T]":          "= []*Box[T]",
		"Promoted int":        "Promoted string",
		"Close() error":       "Close()",
		"func (Base) seal()":  "",
		"Code int":            "code int",
		"[T ~int | ~string](": "[T ~int](chan int, ",
	} {
		edited, err := readListing(strings.Replace(sampleAPI, before, after, 1))
		if err != nil {
			t.Fatal(err)
		}
		got, want := incompatibleChanges(listed, edited), incompatibleChanges(source, edited)
		if !slices.Equal(got, want) || len(got) == 0 {
			t.Errorf("%q to %q: the listing reports %v, and its source reports %v", before, after, got, want)
		}
	}
}

func TestAPackageThatIsKeptInPartCanLoseItsOtherNames(t *testing.T) {
	const api = "-- example.com/api --\npackage api\n" +
		"type T struct{ Kept, Free int }\nfunc (T) Shown()\nfunc (T) Other()\ntype All struct{ Any int }\nfunc New() T\nfunc Helper()\n"
	source, err := readListing(api)
	if err != nil {
		t.Fatal(err)
	}
	kept := keptAPI{"example.com/api": {"New", "T.Kept", "T.Shown", "All.*", "T.Typo"}}
	if missing := kept.missingFrom(source); !slices.Equal(missing, []string{"api.T.Typo"}) {
		t.Errorf("missing names: %q", missing)
	}
	listed, err := readListing(writeListing(source, kept))
	if err != nil {
		t.Fatal(err)
	}
	for name, isKept := range map[string]bool{"Kept": true, "Shown": true, "Any": true, "New": true, "Free": false, "Other": false, "Helper": false} {
		edited, err := readListing(strings.Replace(api, name, "renamed", 1))
		if err != nil {
			t.Fatal(err)
		}
		if changes := incompatibleChanges(listed, edited); (len(changes) > 0) != isKept {
			t.Errorf("removing %s reports %q", name, changes)
		}
	}
}

func TestAnEmptyListingIsAnError(t *testing.T) {
	if _, err := readListing(""); err == nil {
		t.Error("readListing accepts an empty file")
	}
}
