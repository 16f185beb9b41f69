package loadsummary

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/load"
)

// Inputs lists the settings that affect a run, except for some fields.
func Inputs(t load.Text, s *load.Settings, except ...string) string {
	var inputs []string
	for i := range load.Fields {
		field := &load.Fields[i]
		if slices.Contains(except, field.Name) || !matters(field, s) {
			continue
		}
		value := field.Get(s)
		if field.Kind() == load.Choice {
			value = Choice(t, field, value)
		}
		inputs = append(inputs, t("load.field."+field.Name)+t("join.colon")+value)
	}
	return strings.Join(inputs, " · ")
}

// Choice returns the label of one of a field's choices.
func Choice(t load.Text, field *load.Field, choice string) string {
	if field.Name == "handler" {
		return choice
	}
	return t("load.choice." + field.Name + "." + choice)
}

func matters(field *load.Field, s *load.Settings) bool {
	switch field.Name {
	case "objects", "start", "workers", "reconcile", "queue", "qps":
		return true
	case "calls", "burst":
		return s.QPS > 0
	case "slow-reconcile":
		return s.SlowEvery > 0
	case "max-delay":
		return s.CanFail()
	case "bucket-qps":
		return s.UsesBucket()
	case "change-every":
		return s.Changes > 1
	}
	defaults := load.Defaults()
	question, _ := load.QuestionOf(s.Question)
	return field.Get(s) != field.Get(&defaults) || slices.Contains(question.Controls, field.Name)
}
