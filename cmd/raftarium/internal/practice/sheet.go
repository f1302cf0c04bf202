package practice

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/teach/exam"
	"raftarium/internal/words"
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

// legend explains the questions of a sheet, or of one page.
func legend(questions []exam.SheetQuestion) string {
	task := "Answer yes or no, and give the reason."
	if slices.ContainsFunc(questions, hasOpenPart) {
		task = "Give the reason for each answer."
	}
	if !slices.ContainsFunc(questions, func(q exam.SheetQuestion) bool { return q.Table != nil }) {
		return task
	}
	return "In the tables, each row is a server's log, and each number is an entry's term. " + task
}

// practiceText prints the sheets, followed by their answer keys.
func practiceText(sheets []practiceSheet) string {
	var front, key strings.Builder
	for _, sheet := range sheets {
		fmt.Fprintf(&front, "%s\n%s\n\n", sheet.heading("Sheet"), legend(sheet.questions))
		fmt.Fprintf(&key, "Key for %s\n\n", sheet.heading("sheet"))
		for i := range sheet.questions {
			front.WriteString(questionText(i+1, &sheet.questions[i]) + "\n")
			key.WriteString(keyText(i+1, &sheet.questions[i]) + "\n")
		}
	}
	return front.String() + key.String()
}

func hasOpenPart(q exam.SheetQuestion) bool {
	return slices.ContainsFunc(q.Parts, func(p exam.Part) bool { return p.IsOpen })
}

// questionText prints a question for the students. An only part comes first, and several come below the figure.
func questionText(number int, q *exam.SheetQuestion) string {
	paragraphs := []string{q.Text, q.Premises(false), q.TextFigure()}
	if len(q.Parts) == 1 {
		paragraphs = slices.Insert(paragraphs, 1, q.Parts[0].Prompt())
	} else {
		for i, part := range q.Parts {
			paragraphs = append(paragraphs, q.PartLabel(i)+part.Prompt()+" "+q.PremisesOfPart(i))
		}
	}

	var text strings.Builder
	indent := fmt.Sprintf("%d. ", number)
	for _, paragraph := range paragraphs {
		for line := range strings.Lines(paragraph) {
			text.WriteString(strings.TrimRight(indent+line, " \n") + "\n")
			indent = "   "
		}
	}
	return text.String()
}

// keyText prints a question's answers. A teacher's question repeats its premises, so that the key stands alone.
func keyText(number int, q *exam.SheetQuestion) string {
	var text strings.Builder
	for i, part := range q.Parts {
		separator := " "
		if q.History != nil || part.IsOpen {
			separator = "\n"
		}
		heading := words.JoinNonEmpty("\n", part.Wording, q.KeyHeading(i))
		fmt.Fprintf(&text, "%d. %s%s%s%s\n", number, q.PartLabel(i), heading, separator, strings.Join(part.Proof, "\n"))
		if premises := q.PremisesOfPart(i); premises != "" {
			fmt.Fprintf(&text, "  Premises of this part: %s\n", premises)
		}
	}
	if premises := q.Premises(false); q.IsOwn && premises != "" {
		fmt.Fprintf(&text, "Premises of question %d: %s\n", number, premises)
	}
	if q.Replay != "" {
		fmt.Fprintf(&text, "  In the visualizer: %s\n", q.Replay)
	}
	return text.String()
}
