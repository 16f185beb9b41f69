package changes

import (
	"fmt"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

func TestSecretsAreJudgedByTheirKeys(t *testing.T) {
	secret := func(n int, step func(secret *thing, i int)) func(*world, *thing) {
		return func(w *world, _ *thing) {
			s := w.create("creator", "Secret", "s", nil)
			s.set("creator", "data", numbered(0, 30, 0))
			w.every(400*ms, n, func(i int) { step(s, i) })
		}
	}
	checkRule(t, []ruleCase{
		{"two writers add different things", ``, secret(12, func(s *thing, i int) {
			s.set("users", fmt.Sprint("data.user", i), "x")
			s.set("backup", fmt.Sprint("metadata.annotations.saved", i), "x")
		})},
		{"two writers change their own keys", "note hot-loop/content (content) [\"a\"] polling\nnote hot-loop/content (content) [\"b\"] polling", secret(7, func(s *thing, i int) {
			for _, manager := range []string{"a", "b"} {
				s.w.wait(second)
				s.set(manager, "data."+manager, i)
			}
		})},
		{"two writers change one key", "note hot-loop/content data.k0 [\"a\"] polling\nnote hot-loop/content data.k0 [\"b\"] polling", secret(12, func(s *thing, i int) {
			s.set([]string{"a", "b"}[i%2], "data.k0", i+1)
		})},
		{"keys are removed", `aside brief`, secret(25, func(s *thing, i int) { s.set("pruner", fmt.Sprint("data.k", i), nil) })},
		{"two keys replace each other", `warning hot-loop/cycle data.one,data.two ["sync"]`, secret(30, func(s *thing, i int) {
			keys := []string{"data.one", "data.two"}
			s.set("sync", keys[i%2], "x", keys[1-i%2], nil)
		})},
		{"a key is removed and restored", `warning fight/removal data.token ["injector" ""]`, secret(6, func(s *thing, _ int) {
			s.set("injector", "data.token", "x")
			s.set("sync", "data.token", nil)
		})},
	})
}

func TestTheWriterOfHiddenContent(t *testing.T) {
	w := newWorld(t)
	s := w.create("creator", "Secret", "s", nil)
	s.set("creator", "data.a", 1, "data.b", 1, "metadata.annotations", map[string]string{lastApplied: "x"})
	for _, c := range []struct {
		later               bool
		manager, path       string
		value               any
		wantWriter, wantKey string
	}{
		{true, "pruner", "data.a", nil, "", "data.a"},
		{true, "pruner", "metadata.annotations", nil, "", history.HiddenPath},
		{true, "sync", "data.c", 1, "sync", "data.c"},
		{false, "sync", "data.c", 2, "sync", history.HiddenPath},
		{true, "creator", "data.b", 2, "creator", history.HiddenPath},
		{false, "sync", "data.c", 3, "sync", history.HiddenPath},
		{false, "creator", "data.b", 3, "", history.HiddenPath}, // both have written in this second
	} {
		if c.later {
			w.wait(second)
		}
		s.set(c.manager, c.path, c.value)
		all := w.History(1).Changes
		if got := all[len(all)-1]; got.Writer != c.wantWriter || len(got.Fields) != 1 || got.Fields[0].Path != c.wantKey {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}
