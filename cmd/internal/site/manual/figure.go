package manual

import (
	"fmt"
	"html/template"
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/web/link"
)

// stop is the input of the templates of a note, a question and a task.
type stop struct {
	article.Stop
	Address string  // in the visualizer
	Figure  *figure // or nil

	Section     *section // the section that it begins, or nil
	Anchor      string   // of a question that begins no section
	Number      int      // of a question in a teacher's lesson, from 1
	Spoils      int      // the number of the question whose answer the figure may show, or 0
	Explanation []*stop  // the notes after a question, which are folded below it
}

// figure is the input of the template of a figure.
type figure struct {
	Address     string // of its moment in the visualizer, or ""
	Description string
	// The pictures are part of the page, because a browser refuses an SVG file if the host does not know its MIME type.
	Wide, Narrow struct{ Light, Dark template.HTML }

	Film     string // the beginning of the names of its files, or "" for a still picture
	Edition  string // of these files
	Line     string // the last caption of the film
	Autoplay bool

	Beats  []template.HTML // the sentences of a figure in the book
	Shared int             // the number of beats that its run shares with the other choices
}

// IsLast reports whether a beat is the one that the figure shows at rest.
func (f *figure) IsLast(beat int) bool { return beat == len(f.Beats)-1 }

// withSentence makes a text the only beat of a still picture, and returns that picture.
func (f *figure) withSentence(text string) *figure {
	f.Beats = []template.HTML{template.HTML(template.HTMLEscapeString(text))}
	return f
}

// choice is the input of the template of a figure with several runs.
type choice struct {
	Name    string // of its control
	Legend  string // or ""
	Options []option

	// Opening shows until the reader has chosen a run. It is nil unless the choice is an experiment.
	Opening      *figure
	IsPrediction bool   // a chosen run waits for the reader
	BarsTitle    string // names the quantity that the bars of the options show, or is ""
}

// IsSwitch reports whether the reader chooses between a run with a rule and one without it.
func (c choice) IsSwitch() bool {
	return slices.ContainsFunc(c.Options, func(o option) bool { return o.Harmful })
}

type option struct {
	Label   string
	Figure  *figure
	Default bool // paper shows it, and the page begins with it unless it has an opening
	Harmful bool // its run lacks a rule, and paper shows it too

	Result string // in an experiment
	Server string // a click on this server in the picture chooses the run, unless it is ""
	Bar    int    // the height of the result's bar, in percent
}

// newFigure returns the figure of a drawing. start opens its stop in the visualizer.
func newFigure(drawn article.Figure, film, edition string, start link.Start) *figure {
	if r := drawn.Run; r != nil {
		start = link.Start{Scenario: r.Scenario, At: r.At, Events: r.Events}
	}
	f := picturesOf(drawn)
	f.Address = visualizer(start)
	if drawn.HasFilm {
		f.Film = film
		f.Edition = edition
		f.Line = drawn.Line
	}
	return f
}

// picturesOf returns a figure with the pictures of a drawing, and without a film or a link.
func picturesOf(drawn article.Figure) *figure {
	f := &figure{Description: drawn.Description}
	f.Wide.Light = template.HTML(drawn.Wide.Light)
	f.Wide.Dark = template.HTML(drawn.Wide.Dark)
	f.Narrow.Light = template.HTML(drawn.Narrow.Light)
	f.Narrow.Dark = template.HTML(drawn.Narrow.Dark)
	return f
}

// filmSizes lists the files of a film. film.js loads the one that suits the window.
var filmSizes = []struct {
	suffix string
	form   article.Form
}{{".wide.js", article.WideFilm}, {".narrow.js", article.NarrowFilm}}

func filmName(stem string, number int) string { return fmt.Sprintf("%s.%d", stem, number) }
