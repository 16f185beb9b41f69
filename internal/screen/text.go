package screen

import (
	"cmp"
	"strconv"

	"github.com/informerscope/informerscope/internal/ondemand"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/tell"
)

// Translation is the language into which lessons are translated.
var Translation = scenarios.Languages[1]

// Decimal formats a number with as few digits as it needs.
func Decimal(f float64) string { return strconv.FormatFloat(f, 'g', -1, 64) }

// MaxShown bounds what is shown of a command in a link, in characters.
const MaxShown = 40

// ChosenLang is the language of the link, or else the reader's.
func (c *Context) ChosenLang() string { return cmp.Or(c.Hash.Lang, c.Prefs.Lang) }

// Lang is the language of the link, or the reader's. It is English until the translations arrive.
func (c *Context) Lang() string {
	if lang := c.ChosenLang(); lang != Translation || ondemand.Translations.Available() {
		return lang
	}
	return "en"
}

// T looks a message of the page up in the reader's language, in the words of the queue that is shown.
func (c *Context) T(key string, args ...string) string {
	return scene.Wording(c.OnStage(), c.PlainT)(key, args...)
}

// PlainT is T for a picture, which has the words of its own queue: beside the one shown may stand another.
func (c *Context) PlainT(key string, args ...string) string {
	if c.Env.Text == nil {
		return key
	}
	return c.Env.Text(c.Lang(), key, args...)
}

// English looks up a message in English, whatever the reader's language.
func (c *Context) English(key string, args ...string) string { return c.Env.Text("en", key, args...) }

// Tell says something in the reader's language.
func (c *Context) Tell(s tell.Saying) string { return c.Teller().Tell(s) }

// Teller tells the reader of this page.
func (c *Context) Teller() tell.Teller {
	return tell.Teller{Say: c.T, Lang: c.Lang(), Narrow: c.Layout() == "phone"}
}

func Refusal(err error) tell.Saying { return func(t tell.Teller) string { return t.Refusal(err) } }

func Unable(err error) tell.Saying { return func(t tell.Teller) string { return t.Unable(err) } }

func NoLesson(id string) tell.Saying {
	return func(t tell.Teller) string { return t.NoLesson(id) }
}

// Count is a message with a number.
func (c *Context) Count(key string, n int) string { return c.T(key, "n", strconv.Itoa(n)) }

// CountOf is a message with how many of how many.
func (c *Context) CountOf(key string, n, of int) string {
	return c.T(key, "n", strconv.Itoa(n), "of", strconv.Itoa(of))
}

// MaxAsked is how much of a query is said back, characters.
const MaxAsked = 60
