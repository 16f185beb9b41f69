package main

import (
	"slices"
	"strings"
	"testing"

	"golang.org/x/exp/apidiff"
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
	text, err := verifiedListing(source)
	if err != nil {
		t.Fatal(err)
	}
	listed, err := readListing(text)
	if err != nil {
		t.Fatal(err)
	}
	isIncompatible := func(c apidiff.Change) bool { return !c.Compatible }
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
		got, want := diffAPI(listed, edited), diffAPI(source, edited)
		if !slices.Equal(got, want) || !slices.ContainsFunc(got, isIncompatible) {
			t.Errorf("%q to %q: the listing reports %v, and its source reports %v", before, after, got, want)
		}
	}
}

func TestAnEmptyListingIsAnError(t *testing.T) {
	if _, err := readListing(""); err == nil {
		t.Error("readListing accepts an empty file")
	}
}
