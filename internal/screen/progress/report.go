package progress

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// Row is the progress in one part of the course, or the total of all parts.
type Row struct {
	Part          scenarios.Part // without an id in the total
	Done          int            // completed lessons
	Right, Asked  int            // questions: right at the first try, and answered
	Quiz          Attempts
	Practised, Of int // exercises: solved, and all
}

// Rows returns a row for each part of the course.
func (r *Record) Rows() (rows []Row) {
	for _, part := range scenarios.Course() {
		row := Row{Part: part, Quiz: r.Quizzes[part.ID]}
		for _, l := range part.Lessons {
			if _, ok := r.Lessons[l.ID]; ok {
				row.Done++
			}
			first := r.First(l)
			row.Right += first.Right
			row.Asked += first.Asked
		}
		for _, x := range part.Exercises() {
			row.Of++
			if r.Exercises[x.ID].Counts() {
				row.Practised++
			}
		}
		rows = append(rows, row)
	}
	return rows
}

// Sum returns the total of the rows. It has no quiz score.
func Sum(rows []Row) (total Row) {
	for _, row := range rows {
		total.Part.Lessons = append(total.Part.Lessons, row.Part.Lessons...)
		total.Done += row.Done
		total.Right += row.Right
		total.Asked += row.Asked
		total.Practised += row.Practised
		total.Of += row.Of
	}
	return total
}

// Cells returns the name and the value of each number of a row.
func (row Row) Cells(say tell.Say) [][2]string {
	cells := [][2]string{
		{say("result.lessons"), fraction(row.Done, len(row.Part.Lessons))},
		{say("result.first"), fraction(row.Right, row.Asked)},
	}
	if row.Part.ID != "" {
		cells = append(cells, [2]string{say("result.quiz"), fraction(row.Quiz.Right, row.Quiz.Asked)})
	}
	return append(cells, [2]string{say("result.exercises"), fraction(row.Practised, row.Of)})
}

func fraction(n, of int) string {
	if of == 0 {
		return "–"
	}
	return strconv.Itoa(n) + " / " + strconv.Itoa(of)
}

// Report returns the rows, their total, the exercises and the missed questions as plain text. site is the web app's URL.
func (r *Record) Report(t tell.Teller, date, site string, lessonTitle func(*scenarios.Lesson) string) string {
	var b strings.Builder
	write := func(title string, row Row) {
		b.WriteString("\n" + title + "\n")
		for _, cell := range row.Cells(t.Say) {
			b.WriteString("  " + cell[0] + ": " + cell[1] + "\n")
		}
	}
	b.WriteString(t.Say("result.title") + "  " + date + "\n" + site + "\n")
	rows := r.Rows()
	for i, row := range rows {
		write(strconv.Itoa(i+1)+"  "+t.Say("course."+row.Part.ID), row)
	}
	write(t.Say("result.all"), Sum(rows))
	b.WriteString("\n" + t.Say("ex.list") + "\n")
	for _, row := range rows {
		for _, x := range row.Part.Exercises() {
			b.WriteString("  " + text.Plain(x.Text(t.Lang, "title")) + ": " + t.Say(r.Exercises[x.ID].Outcome()) + "\n")
		}
	}
	for i, q := range r.Marks.AllMissed() {
		if i == 0 {
			b.WriteString("\n" + t.Say("result.missing") + "\n")
		}
		b.WriteString("  " + lessonTitle(q.Lesson) + ": " + text.Plain(q.Text(t.Lang)) + "\n")
	}
	return b.String()
}
