package practice

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/teach/exam"
)

// This file holds the contents of a practice sheet, and prints them as text. html.go prints them for paper.

// practiceSheet holds one student's questions.
type practiceSheet struct {
	title     string // from --title, or ""
	number    int    // from 1
	isOnly    bool   // there is no other sheet
	questions []exam.SheetQuestion
}

// heading returns the sheet's name. If it has no title, the name is untitled followed by its number.
func (s *practiceSheet) heading(untitled string) string {
	switch {
	case s.title == "":
		return fmt.Sprintf("%s %d", untitled, s.number)
	case s.isOnly:
		return s.title
	}
	return fmt.Sprintf("%s, sheet %d", s.title, s.number)
}

func (s *practiceSheet) legend() string {
	task := "Answer yes or no, and give the reason."
	if slices.ContainsFunc(s.questions, func(q exam.SheetQuestion) bool { return q.IsOpen }) {
		task = "Give the reason for each answer."
	}
	if !slices.ContainsFunc(s.questions, func(q exam.SheetQuestion) bool { return q.Table != nil }) {
		return task
	}
	return "In the tables, each row is a server's log, and each number is an entry's term. " + task
}

// practiceText prints the sheets, followed by their answer keys.
func practiceText(sheets []practiceSheet) string {
	var front, key strings.Builder
	for _, sheet := range sheets {
		fmt.Fprintf(&front, "%s\n%s\n\n", sheet.heading("Sheet"), sheet.legend())
		fmt.Fprintf(&key, "Key for %s\n\n", sheet.heading("sheet"))
		for i, q := range sheet.questions {
			fmt.Fprintf(&front, "%d. %s\n   %s\n", i+1, q.Question, q.Introduction(false))
			for row := range strings.Lines(q.TextFigure()) {
				front.WriteString("   " + strings.TrimRight(row, " \n") + "\n")
			}
			front.WriteByte('\n')

			separator := " "
			if q.History != nil || q.IsOpen {
				separator = "\n"
			}
			fmt.Fprintf(&key, "%d. %s%s%s\n", i+1, q.KeyHeading(), separator, strings.Join(q.Proof, "\n"))
			if q.Replay != "" {
				fmt.Fprintf(&key, "  In the visualizer: %s\n", q.Replay)
			}
			key.WriteByte('\n')
		}
	}
	return front.String() + key.String()
}
