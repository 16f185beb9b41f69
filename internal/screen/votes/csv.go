package votes

import (
	"encoding/csv"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Download returns the effect that saves a class's results. The file is named after the day on which it began.
func (c Class) Download(zone *time.Location) effect.Download {
	day := time.Unix(c.Started, 0).In(zone).Format("2006-01-02-1504")
	return effect.Download{File: "results-" + day + ".csv", Mime: "text/csv", Text: c.CSV()}
}

// CSV returns a row for each vote, hardest first. It starts with a byte order mark, without which Excel misreads Chinese.
func (c Class) CSV() string {
	rows := [][]string{{"stop", "question", "round", "votes", "right", "percent_right", "right_answer"}}
	fixed := len(rows[0])
	for _, t := range HardestFirst(c.Tallies) {
		right, all := t.Count()
		row := []string{cell(t.Stop), cell(text.Plain(t.Text)), strconv.Itoa(t.Round), strconv.Itoa(all), strconv.Itoa(right), strconv.Itoa(percent(right, all)), ""}
		for i, o := range t.Options {
			if row = append(row, cell(text.Plain(o.Text)), strconv.Itoa(o.Votes)); o.IsRight {
				row[fixed-1] = cell(text.Plain(o.Text))
			}
			if n := strconv.Itoa(i + 1); len(rows[0]) < len(row) {
				rows[0] = append(rows[0], "answer_"+n, "votes_"+n)
			}
		}
		rows = append(rows, row)
	}
	for i, row := range rows {
		rows[i] = append(row, make([]string, len(rows[0])-len(row))...)
	}
	var out strings.Builder
	out.WriteString("\ufeff")
	w := csv.NewWriter(&out)
	w.UseCRLF = true
	_ = w.WriteAll(rows) // a strings.Builder accepts every write
	return out.String()
}

func percent(part, all int) int { return (200*part + all) / max(2*all, 1) }

// cell returns a text that a spreadsheet does not run as a formula.
func cell(s string) string {
	if first, _ := utf8.DecodeRuneInString(strings.TrimSpace(s)); strings.ContainsRune("=+-@＝＋－＠", first) {
		return "'" + s
	}
	return s
}
