package practice

import (
	"cmp"
	"context"
	"fmt"
	"html"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/teach/exam"
	"raftarium/internal/teach/history"
)

// This file lays out practice sheets for printing. It avoids html/template, which would enlarge every exercise's binary.

// Each section is one page, which fits on both A4 and Letter.
const practiceHead = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>TITLE</title>
<style>
@page { margin: 10mm 12mm }
body { margin: 0 auto; max-width: 186mm; font: 10pt/1.2 Helvetica, Arial, sans-serif; color: #000; background: #fff }
section + section { break-before: page }
.questions { display: flex; flex-direction: column; min-height: 250mm }
header { display: flex; gap: 6mm; align-items: baseline; padding: 3mm 0 2mm }
h1 { margin: 0 auto 0 0; font-size: 13pt }
header > span { white-space: nowrap }
.name { display: flex; flex: 1; min-width: 60mm; gap: 2mm }
.name::after { content: ""; flex: 1; border-bottom: .6pt solid }
p { margin: 0 0 1.5mm }
.question, .key { display: flex; flex-wrap: wrap; align-content: start; gap: 4mm; padding: 2mm 0; border-top: .6pt solid; break-inside: avoid }
.question { flex: 1; min-height: min-content; max-height: 75mm }
figure + div { flex: 1; min-width: 60mm; overflow-wrap: anywhere }
figure { flex: none; min-width: 54mm; margin: 0 }
svg { display: block; width: 100mm; height: auto }
table { border-collapse: collapse }
td { width: 4mm; border: .6pt solid; text-align: center; font-weight: bold }
th { padding: 0; font-size: 8.5pt; font-weight: normal }
th:first-child { padding-right: 1.5mm; text-align: right; white-space: nowrap }
td small { display: block; padding: 0 .5mm; font-size: 7.5pt; font-weight: normal }
pre { margin: 0; font-size: 9pt; line-height: 1.8; font-variant-ligatures: none }
.box { display: inline-block; width: 3mm; height: 3mm; margin-right: 1.5mm; border: .6pt solid; vertical-align: -.4mm }
.choice { margin-right: 6mm }
.key { font-size: 9pt }
section:has(.key:nth-of-type(6)) .key:not(.own) { padding: 1mm 0; font-size: 8pt }
.key p { margin: 0 0 .4mm }
.key .item { padding-left: 7mm; text-indent: -4mm }
.aside { font-size: 8pt; color: #444 }
.key figure .aside { margin-top: 1mm }
.own { display: block; max-height: none; overflow-wrap: anywhere }
.own figure { margin: 2mm 0 }
.own svg { width: 100% }
.own td { width: auto; min-width: 4mm }
.own td small, .own th:first-child { max-width: 50mm; white-space: normal }
@media screen { section { padding: 0 2mm 12mm } }
</style>
`

const answerBoxes = `<p><span class="choice"><span class="box"></span>Yes</span><span class="choice"><span class="box"></span>No</span>Reason:</p>`

// practiceHTML renders the sheets, followed by their answer keys.
func practiceHTML(ctx context.Context, p cli.Program, sheets []practiceSheet) (string, error) {
	var front, key strings.Builder
	for _, sheet := range sheets {
		questionPages, keyPages, err := printPages(ctx, p, sheet)
		if err != nil {
			return "", err
		}
		for i, page := range questionPages {
			fmt.Fprintf(&front, `<section class="questions"><header><h1>%s</h1><span class="name">Name:</span>%s</header>`,
				html.EscapeString(sheet.heading("Raft practice, sheet")), pageNumber(i, questionPages))
			fmt.Fprintf(&front, "\n<p>%s</p>\n%s</section>\n", legend(page.questions), page.html)
		}
		for i, page := range keyPages {
			fmt.Fprintf(&key, "<section><header><h1>Key for %s</h1>%s</header>\n", html.EscapeString(sheet.heading("sheet")), pageNumber(i, keyPages))
			key.WriteString("<p class=\"aside\">Each answer gives one reason or example. A student may find another that is also right.</p>\n")
			key.WriteString(page.html + "</section>\n")
		}
	}
	head := strings.Replace(practiceHead, "TITLE", html.EscapeString(cmp.Or(sheets[0].title, "Raft practice")), 1)
	return head + front.String() + key.String() + "</html>\n", nil
}

func pageNumber(i int, pages []page) string {
	return fmt.Sprintf("<span>Page %d of %d</span>", i+1, len(pages))
}

// printPages returns the body of each page of a sheet and of its key. A teacher's questions come first, on pages of
// their own.
func printPages(ctx context.Context, p cli.Program, sheet practiceSheet) (front, key []page, err error) {
	height := bodyHeight(sheet.heading("Raft practice, sheet"))
	questions := paginator{class: "question own", height: height}
	answers := paginator{class: "key own", height: height}
	own := 0
	for ; own < len(sheet.questions) && sheet.questions[own].IsOwn; own++ {
		q := &sheet.questions[own]
		question, answer, err := printOwnQuestion(ctx, p, own+1, q)
		if err != nil {
			return nil, nil, err
		}
		questions.add(own+1, q, question)
		answers.add(own+1, q, answer)
	}

	front, key, err = printGeneratedPages(ctx, p, own+1, sheet.questions[own:])
	return append(questions.pages, front...), append(answers.pages, key...), err
}

// printGeneratedPages spreads generated questions evenly over as few pages as possible. The key's pages match the
// sheet's.
func printGeneratedPages(ctx context.Context, p cli.Program, firstNumber int, questions []exam.SheetQuestion) (front, key []page, err error) {
	capacity := 6
	if slices.ContainsFunc(questions, func(q exam.SheetQuestion) bool { return q.History != nil }) {
		capacity = 4 // a diagram and its answer are taller
	}
	pages := (len(questions) + capacity - 1) / capacity
	front = make([]page, pages)
	key = make([]page, pages)
	for i := range questions {
		printed, err := printQuestion(ctx, p, firstNumber+i, &questions[i])
		if err != nil {
			return nil, nil, err
		}
		perPage := (len(questions) + pages - 1) / pages
		front[i/perPage].add(&questions[i], "question", printed.front)
		key[i/perPage].add(&questions[i], "key", printed.key)
	}
	return front, key, nil
}

// printedQuestion is a generated question's HTML, for the student's sheet and for the key.
type printedQuestion struct{ front, key string }

func printQuestion(ctx context.Context, p cli.Program, number int, q *exam.SheetQuestion) (printedQuestion, error) {
	unsolved, solved, err := printFigures(ctx, p, q)
	if err != nil {
		return printedQuestion{}, err
	}
	if q.Replay != "" {
		solved += htmlParagraph("aside", "To see it: "+q.Replay)
	}

	part := &q.Parts[0]
	proof := ""
	for i, line := range part.Proof {
		class := ""
		if q.History == nil && (i > 0 || strings.HasPrefix(line, " ")) {
			class = "item"
		}
		proof += htmlParagraph(class, line)
	}
	return printedQuestion{
		front: besideFigure(unsolved, number, part.Question, htmlParagraph("", q.Premises(p.Pictures.Sheet != nil))+answerPrompt(part)),
		key:   besideFigure(solved, number, q.KeyHeading(0), proof),
	}, nil
}

func answerPrompt(part *exam.Part) string {
	if part.IsOpen {
		return htmlParagraph("", "Answer and reason:")
	}
	return answerBoxes
}

// printFigures returns q's figure as HTML, for the students and for the key. A build without graphics shows a history
// as the terminal does.
func printFigures(ctx context.Context, p cli.Program, q *exam.SheetQuestion) (unsolved, solved string, err error) {
	if q.History == nil {
		table := htmlTable(q.Table)
		return table, table, nil
	}
	if p.Pictures.Sheet == nil {
		text := "<pre>" + html.EscapeString(q.TextFigure()) + "</pre>"
		return text, text, nil
	}

	var front, key strings.Builder
	if _, err := p.Pictures.Sheet(ctx, &front, cli.Drawing{History: &history.Answer{History: q.History.History}}); err != nil {
		return "", "", err
	}
	_, err = p.Pictures.Sheet(ctx, &key, cli.Drawing{History: q.History})
	return front.String(), key.String(), err
}

// htmlTable formats a question's logs, with each command below its term.
func htmlTable(rows [][]exam.Cell) string {
	table := "<table><tr>"
	for _, heading := range rows[0] {
		table += "<th>" + heading.Text
	}
	for _, row := range rows[1:] {
		table += "<tr><th>" + html.EscapeString(row[0].Text)
		for _, cell := range row[1:] {
			table += "<td>" + cell.Text
			if cell.Command != "" {
				table += "<small>" + html.EscapeString(cell.Command) + "</small>"
			}
		}
	}
	return table + "</table>"
}

// besideFigure puts a numbered heading and a body to the right of a figure. figure and body are HTML.
func besideFigure(figure string, number int, heading, body string) string {
	return fmt.Sprintf("<figure>%s</figure>\n<div><p><b>%d. %s</b></p>%s</div>", figure, number, html.EscapeString(heading), body)
}

func htmlParagraph(class, text string) string {
	return fmt.Sprintf("<p class=%q>%s</p>", class, html.EscapeString(text))
}
