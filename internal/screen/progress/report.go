package progress

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/tell"
	"github.com/informerscope/informerscope/wasm/text"
)

// Row is the progress in one part of the course, or the total of all parts.
type Row struct {
	Part      scenarios.Part // without an id in the total
	Completed int            // lessons
	FirstTry  Score
	Quiz      Attempts
	Solved    int
	Exercises int
}

// Rows returns a row for each part of the course.
func (r Record) Rows() (rows []Row) {
	for _, part := range scenarios.Course() {
		row := Row{Part: part, Quiz: r.Quizzes[part.ID]}
		for _, l := range part.Lessons {
			if _, ok := r.Lessons[l.ID]; ok {
				row.Completed++
			}
			row.FirstTry.add(r.Marks.FirstTry(l))
		}
		for _, x := range part.Exercises() {
			row.Exercises++
			if r.Exercises[x.ID] {
				row.Solved++
			}
		}
		rows = append(rows, row)
	}
	return rows
}

func (s *Score) add(other Score) {
	s.Right += other.Right
	s.Asked += other.Asked
}

// Add adds a row to a total. A total has no quiz score.
func (total *Row) Add(row Row) {
	total.Part.Lessons = append(total.Part.Lessons, row.Part.Lessons...)
	total.Completed += row.Completed
	total.FirstTry.add(row.FirstTry)
	total.Solved += row.Solved
	total.Exercises += row.Exercises
}

// Cells returns the name and the value of each number of a row.
func (row Row) Cells(say tell.Say) [][2]string {
	cells := [][2]string{
		{say("result.lessons"), fraction(row.Completed, len(row.Part.Lessons))},
		{say("result.first"), fraction(row.FirstTry.Right, row.FirstTry.Asked)},
	}
	if row.Part.ID != "" {
		cells = append(cells, [2]string{say("result.quiz"), fraction(row.Quiz.Right, row.Quiz.Asked)})
	}
	return append(cells, [2]string{say("result.exercises"), fraction(row.Solved, row.Exercises)})
}

func fraction(n, of int) string {
	if of == 0 {
		return "–"
	}
	return strconv.Itoa(n) + " / " + strconv.Itoa(of)
}

// Report returns the rows, their total and the missed questions as plain text. site is the web app's URL.
func (r Record) Report(t tell.Teller, date, site string, lessonTitle func(*scenarios.Lesson) string) string {
	var b strings.Builder
	write := func(title string, row Row) {
		b.WriteString("\n" + title + "\n")
		for _, cell := range row.Cells(t.Say) {
			b.WriteString("  " + cell[0] + ": " + cell[1] + "\n")
		}
	}
	b.WriteString(t.Say("result.title") + "  " + date + "\n" + site + "\n")
	var total Row
	for i, row := range r.Rows() {
		write(strconv.Itoa(i+1)+"  "+t.Say("course."+row.Part.ID), row)
		total.Add(row)
	}
	write(t.Say("result.all"), total)
	for i, q := range r.Marks.AllMissed() {
		if i == 0 {
			b.WriteString("\n" + t.Say("result.missing") + "\n")
		}
		b.WriteString("  " + lessonTitle(q.Lesson) + ": " + text.Plain(q.Text(t.Lang)) + "\n")
	}
	return b.String()
}
