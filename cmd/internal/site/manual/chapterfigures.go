package manual

import (
	"errors"
	"fmt"
	"slices"

	"github.com/yuin/goldmark/ast"

	"raftarium/cmd/internal/article"
)

// This file finds the figures, the questions and the puzzles in the Markdown of a chapter, and chapterstops.go renders
// them. docs/contributing/chapters.md describes their syntax.

const (
	// maxChapterFigures is the number of runs that the figures of a chapter can have.
	maxChapterFigures = 24
	// maxChoices is the number of runs of one figure for which figures.css has a rule.
	maxChoices = 7
)

// The texts of a link that are not the label of a choice.
const (
	questionLabel   = "Question"
	figureLabel     = "Figure"
	experimentLabel = "Experiment"
	puzzleLabel     = "Play the puzzle"
)

// stopBlock is a part of a chapter that becomes a question, a puzzle or a figure.
type stopBlock struct {
	nodes    []ast.Node // the links and their tables
	link     stopLink   // the first one
	address  string     // its destination, for an error message
	question bool
	puzzle   bool
	legend   string // of the control that chooses among the runs, or ""
	runs     []run  // of a figure

	experiment *experiment // or nil
}

// run is one of the runs among which the reader of a figure can choose. Most figures have only one.
type run struct {
	stopLink
	label     string
	beats     []beat
	request   article.Request
	name      string // of its film
	isDefault bool
	// shared is the number of its beats that come before the runs part.
	shared int
}

// findStops fills c.stops, and finds the model.
func (c *chapter) findStops(document ast.Node, source []byte) error {
	for node := document.FirstChild(); node != nil; node = node.NextSibling() {
		a, l, found := c.stopLinkOf(node)
		if !found {
			continue
		}
		if err := c.addStop(node, a, l, source); err != nil {
			return fmt.Errorf("%s: %w", a.Destination, err)
		}
	}

	count := 0
	for i := range c.stops {
		block := &c.stops[i]
		if err := block.connectRuns(); err != nil {
			return fmt.Errorf("%s: %w", block.address, err)
		}
		if err := block.readExperiment(source); err != nil {
			return fmt.Errorf("%s: %w", block.address, err)
		}
		for k := range block.runs {
			count++
			block.runs[k].name = filmName(c.stem, count)
		}
	}
	if count > maxChapterFigures {
		return fmt.Errorf("the figures of the chapter have %d runs, but the limit is %d", count, maxChapterFigures)
	}
	return c.findModel(document, source)
}

// stopLinkOf returns the link of a paragraph that has nothing but a link to a stop.
func (c *chapter) stopLinkOf(paragraph ast.Node) (a *ast.Link, l stopLink, found bool) {
	a, isLink := paragraph.FirstChild().(*ast.Link)
	if paragraph.Kind() != ast.KindParagraph || !isLink || paragraph.ChildCount() != 1 {
		return nil, l, false
	}
	l, found = c.parseStopLink(string(a.Destination), c.file)
	return a, l, found && l.step() != 0
}

// addStop reads the link of a paragraph and the table below it.
func (c *chapter) addStop(paragraph ast.Node, a *ast.Link, l stopLink, source []byte) (err error) {
	block := stopBlock{nodes: []ast.Node{paragraph}, link: l, address: string(a.Destination), legend: string(a.Title)}
	label := plainText(a, source)
	table := paragraph.NextSibling()
	switch label {
	case questionLabel, puzzleLabel:
		block.question = label == questionLabel
		block.puzzle = label == puzzleLabel
		c.stops = append(c.stops, block)
		return nil
	case experimentLabel:
		block.runs, err = readTimeouts(l, table, source)
	default:
		block.runs, err = readRun(l, label, table, source)
	}
	if err != nil {
		return err
	}
	block.nodes = append(block.nodes, table)

	if n := len(c.stops); n > 0 && label != figureLabel && c.stops[n-1].endsBefore(paragraph) {
		choice := &c.stops[n-1]
		choice.nodes = append(choice.nodes, block.nodes...)
		choice.runs = append(choice.runs, block.runs...)
	} else {
		c.stops = append(c.stops, block)
	}
	return nil
}

func (b *stopBlock) endsBefore(node ast.Node) bool {
	return len(b.runs) > 0 && b.nodes[len(b.nodes)-1].NextSibling() == node
}

func readRun(l stopLink, label string, table ast.Node, source []byte) (_ []run, err error) {
	r := run{stopLink: l, label: label, isDefault: l.values.Has("default")}
	if r.request, err = l.figure(); err != nil {
		return nil, err
	}
	r.beats, err = readBeats(table, source)
	return []run{r}, err
}

// connectRuns completes the requests of a figure. Each further run begins with those beats of the first one that
// come before its own.
func (b *stopBlock) connectRuns() error {
	if len(b.runs) == 0 {
		return nil
	}
	if len(b.runs) > maxChoices {
		return fmt.Errorf("the figure has %d choices, but the limit is %d", len(b.runs), maxChoices)
	}
	first := &b.runs[0]
	if !slices.ContainsFunc(b.runs, func(r run) bool { return r.isDefault }) {
		first.isDefault = true
	}

	first.shared = len(first.beats)
	var requests []article.Request
	for i := range b.runs {
		r := &b.runs[i]
		if r.scenario.Name != first.scenario.Name {
			return errors.New("all choices of a figure must name the same scenario, so give each of them a future of it")
		}
		if i > 0 {
			earlier := slices.DeleteFunc(slices.Clone(first.beats), func(b beat) bool { return !b.isBefore(r.beats[0]) })
			r.beats = append(earlier, r.beats...)
			r.shared = len(earlier)
			first.shared = min(first.shared, r.shared)
		}
		if len(r.beats) > maxBeats {
			return fmt.Errorf("the film has %d beats, but the limit is %d", len(r.beats), maxBeats)
		}
		requests = append(requests, r.request)
	}

	for _, r := range b.runs {
		d := article.DirectionOf(r.request)
		d.Alternatives = requests
		for _, b := range r.beats {
			d.Beats = append(d.Beats, b.Beat)
		}
	}
	return nil
}
