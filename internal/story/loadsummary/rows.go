package loadsummary

import (
	"strconv"

	"github.com/informerscope/informerscope/core/load"
)

// Row is a line of the table that compares the fixes.
type Row struct{ Label, Wait, Finish, Backlog, Effect string }

// Header returns the names of the columns.
func Header(t load.Text) Row {
	return Row{t("load.column.label"), t("load.column.wait"), t("load.column.finish"), t("load.column.backlog"), t("load.column.effect")}
}

// BaseRow returns the row of the user's own settings.
func BaseRow(t load.Text, base *load.Result) Row { return row(t, t("load.row.base"), base) }

// TrialRow returns the row of a fix.
func TrialRow(t load.Text, trial *load.Trial) Row {
	s := &trial.Settings
	label := t("load.fix."+trial.Name,
		"workers", load.Count(s.Workers), "qps", value(s, "qps"), "burst", value(s, "burst"), "rate", value(s, "bucket-qps"),
		"calls", rounded(s.Calls), "delay", load.Span(t, s.MaxDelay), "poll", load.Span(t, s.Poll))
	if trial.Name == load.UsePriority && trial.DropsBucket {
		label = t("load.fix.priority.no-bucket")
	}
	r := row(t, label, trial.Result)
	r.Effect = t("load.effect." + string(trial.Effect))
	return r
}

// About explains how a fix works and what it costs.
func About(t load.Text, trial *load.Trial) string {
	s := &trial.Settings
	note := ""
	switch {
	case trial.Name == load.MoreWorkers && s.Poll > 0 && s.PollWorkers() >= 0.5:
		note = t("load.fix.workers.polls", "n", strconv.FormatFloat(s.PollWorkers(), 'f', 1, 64))
	case trial.Name == load.UsePriority && s.Poll > 0 && s.PollPriority == load.KeptPriority:
		note = t("load.fix.priority.polls")
	}
	return Join(t, t("load.fix."+trial.Name+".about"), note)
}

// Caveat says how a trial differs from the base run besides its fix, or returns "".
func Caveat(t load.Text, study *load.Study, trial *load.Trial) string {
	moved := ""
	if at := trial.Result.Settings.ChangeAt; at != study.Base.Settings.ChangeAt {
		moved = t("load.fix.moved", "time", load.Span(t, at))
		if !study.Base.MissesResync() {
			moved = Join(t, moved, missedResync(t, trial.Result))
		}
	}
	sentences := []string{moved}
	if trial.DropsBucket {
		sentences = append(sentences, t("load.fix.no-bucket"))
	}
	if trial.IsByChance {
		sentences = append(sentences, t("load.fix.chance"))
	}
	return Join(t, append(sentences, CutOf(t, trial.Result))...)
}

func row(t load.Text, label string, result *load.Result) Row {
	r := Row{Label: label, Wait: measured(t, result.Wait()), Backlog: measured(t, result.LongestBacklog())}
	r.Finish = measured(t, result.Finish)
	if result.IsCut {
		r.Label = t("load.row.cut", "label", label)
	}
	switch {
	case result.Changes == 0:
		r.Wait, r.Finish = "–", "–"
	case result.Wait() == load.Measure{}:
		r.Wait = t("load.row.no-wait")
	}
	switch {
	case result.IsStarving:
		r.Backlog = t("load.row.starving")
	case result.IsEndless && !result.Settings.IsMarginal():
		r.Backlog = t("load.row.endless")
	}
	return r
}

func value(s *load.Settings, field string) string { return load.FieldOf(field).Get(s) }

// rounded returns a number below 1,000 with at most three digits.
func rounded(n float64) string { return strconv.FormatFloat(n, 'g', 3, 64) }
