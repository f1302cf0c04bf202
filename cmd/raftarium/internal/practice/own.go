package practice

import (
	"cmp"
	"context"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/teach/exam"
)

// This file prints a teacher's question from top to bottom: its text, its figure, its premises, and then its parts.

// Font sizes, in points.
const (
	questionPoints = 10
	keyPoints      = 9
	commandPoints  = 7.5
)

// answerHeight is the room for a student's answer to one part.
const answerHeight = 26

// printOwnQuestion returns the blocks of a teacher's question, for the student's sheet and for the key.
func printOwnQuestion(ctx context.Context, p cli.Program, number int, q *exam.SheetQuestion) (front, key []block, err error) {
	unsolved, solved, err := figureBlocks(ctx, p, q)
	if err != nil {
		return nil, nil, err
	}
	label := strconv.Itoa(number) + "."
	front = append(front, introductionBlocks(label, q.Text, questionPoints)...)
	front = append(front, unsolved...)
	key = append(key, introductionBlocks(label, q.Text, keyPoints)...)
	key = append(key, solved...)
	if premises := q.Premises(p.Pictures.Sheet != nil); premises != "" {
		front = append(front, textBlock("", premises, questionPoints))
		key = append(key, textBlock("", premises, keyPoints))
	}

	for i := range q.Parts {
		part := &q.Parts[i]
		front = append(front, answerBlock(q.PartLabel(i), part, q.PremisesOfPart(i)))
		label := q.PartLabel(i)
		if part.Wording != "" {
			key = append(key, labelledBlock(label+part.Wording, "", keyPoints))
			label = ""
		}
		key = append(key, labelledBlock(label+q.KeyHeading(i), q.PremisesOfPart(i), keyPoints))
		for _, line := range part.Proof {
			class := ""
			if strings.HasPrefix(line, " ") {
				class = "item"
			}
			key = append(key, textBlock(class, line, keyPoints))
		}
	}
	return front, key, nil
}

// introductionBlocks gives each line of the teacher's text a paragraph, so that a page can end after any of them.
func introductionBlocks(label, text string, points float64) []block {
	lines := strings.Split(text, "\n")
	blocks := []block{labelledBlock(label, lines[0], points)}
	for _, line := range lines[1:] {
		blocks = append(blocks, textBlock("", cmp.Or(line, "\u00a0"), points)) // an empty paragraph has no height
	}
	return blocks
}

// answerBlock asks one part, and leaves room for the answer.
func answerBlock(label string, part *exam.Part, premises string) block {
	question := labelledBlock(label+part.Prompt(), premises, questionPoints)
	return block{
		html:   fmt.Sprintf(`%s<div style="height:%dmm">%s</div>`, question.html, answerHeight, answerPrompt(part)),
		height: question.height + answerHeight,
	}
}

func textBlock(class, text string, points float64) block {
	const indent, margin = 7, 1.5
	return block{htmlParagraph(class, text), textHeight(text, points, pageWidth-indent) + margin}
}

// labelledBlock returns a paragraph that begins in bold.
func labelledBlock(bold, text string, points float64) block {
	return block{
		html:   "<p><b>" + html.EscapeString(bold) + "</b> " + html.EscapeString(text) + "</p>",
		height: textBlock("", bold+" "+text, points).height,
	}
}

// figureMargin is the space above and below a figure together.
const figureMargin = 4

// figureBlocks returns q's figure, for the students and for the key.
func figureBlocks(ctx context.Context, p cli.Program, q *exam.SheetQuestion) (unsolved, solved []block, err error) {
	if q.History == nil {
		blocks := tableBlocks(q.Table)
		return blocks, blocks, nil
	}
	if p.Pictures.Sheet == nil {
		blocks := []block{preformattedBlock(q.TextFigure())}
		return blocks, blocks, nil
	}
	front, key, err := printFigures(ctx, p, q)
	return []block{diagramBlock(front)}, []block{diagramBlock(key)}, err
}

var viewBox = regexp.MustCompile(`viewBox="0 0 ([\d.]+) ([\d.]+)"`)

// diagramBlock gives an svg element the scale of a generated question's diagram, or less if it wouldn't fit.
func diagramBlock(svg string) block {
	const usualScale, maxHeight = 100.0 / 460, minBodyHeight - 30
	width, height := 460.0, 460.0
	if size := viewBox.FindStringSubmatch(svg); size != nil {
		width, _ = strconv.ParseFloat(size[1], 64)
		height, _ = strconv.ParseFloat(size[2], 64)
	}
	scale := min(usualScale, pageWidth/width, maxHeight/height)
	return block{fmt.Sprintf(`<figure style="width:%.1fmm">%s</figure>`, width*scale, svg), height*scale + figureMargin}
}

// preformattedBlock shrinks a figure in text until its longest line fits.
func preformattedBlock(text string) block {
	const usualPoints, characterEms, spacing = 9, 0.62, 1.8
	points := float64(usualPoints)
	for line := range strings.Lines(text) {
		points = min(points, pageWidth/(float64(len(line))*characterEms*pointSize))
	}
	return block{
		html:   fmt.Sprintf(`<figure><pre style="font-size:%.1fpt">%s</pre></figure>`, points, html.EscapeString(text)),
		height: float64(strings.Count(text, "\n"))*points*pointSize*spacing + figureMargin,
	}
}

// tableBlocks prints logs. If they're too wide for the page, the later indexes get another table below.
func tableBlocks(rows [][]exam.Cell) (blocks []block) {
	first, width := 1, columnWidth(rows, 0)
	for column := 1; column < len(rows[0]); column++ {
		if column > first && width+columnWidth(rows, column) > pageWidth {
			blocks = append(blocks, tableBlock(rows, first, column))
			first = column
			width = columnWidth(rows, 0)
		}
		width += columnWidth(rows, column)
	}
	return append(blocks, tableBlock(rows, first, len(rows[0])))
}

// maxCellWidth is the width at which a label or a command wraps.
const maxCellWidth = 50

func columnWidth(rows [][]exam.Cell, column int) float64 {
	const minWidth, padding = 4, 2
	width := float64(minWidth)
	for _, row := range rows {
		if column == 0 {
			width = max(width, textWidth(row[0].Text, keyPoints))
		} else if column < len(row) {
			cell := row[column]
			width = max(width, textWidth(cell.Text, questionPoints), textWidth(cell.Command, commandPoints))
		}
	}
	return min(width, maxCellWidth) + padding
}

// tableBlock prints the labels, and the columns from first up to but excluding end.
func tableBlock(rows [][]exam.Cell, first, end int) block {
	const termHeight, borders = 4.4, 0.8
	var shown [][]exam.Cell
	height := float64(figureMargin)
	for _, row := range rows {
		cells := row[min(first, len(row)):min(end, len(row))]
		shown = append(shown, slices.Concat(row[:1], cells))

		rowHeight := max(termHeight, textHeight(row[0].Text, keyPoints, maxCellWidth))
		for _, cell := range cells {
			if cell.Command != "" {
				rowHeight = max(rowHeight, termHeight+textHeight(cell.Command, commandPoints, maxCellWidth))
			}
		}
		height += rowHeight + borders
	}
	return block{"<figure>" + htmlTable(shown) + "</figure>", height}
}
