package manual

import (
	"fmt"
	"html/template"
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/internal/format/link"
)

// stop is the template data for a note, question or task.
type stop struct {
	article.Stop
	Address string  // link to the visualizer
	Figure  *figure // may be nil

	Section     *section // the section that this stop starts, or nil
	Anchor      string   // for a question that doesn't start a section
	Number      int      // 1-based question number in a teacher's lesson
	Spoils      int      // the question number whose answer the figure may reveal, or 0
	Explanation []*stop  // the notes that follow a question, collapsed below it
}

// figure is the template data for a figure.
type figure struct {
	Address     string // link to the same position in the visualizer, or ""
	Description string
	// The images are inlined, because browsers reject an SVG file if the host doesn't know its MIME type.
	Wide, Narrow struct{ Light, Dark template.HTML }

	Film     string // file name prefix of the film's scripts, or "" for a still image
	Edition  string // the scripts' cache-busting hash
	Line     string // the film's last caption
	Autoplay bool

	Beats  []caption // a book figure's captions
	Shared int       // number of leading beats shared with the other choices
}

// caption is the template data for a beat.
type caption struct {
	Text    template.HTML
	IsAdded bool // the beat has no slide address of its own
}

// IsLast reports whether beat is the last one, which is what the still image shows.
func (f *figure) IsLast(beat int) bool { return beat == len(f.Beats)-1 }

// withCaption sets text as a still figure's only beat, and returns f.
func (f *figure) withCaption(text string) *figure {
	f.Beats = []caption{{Text: template.HTML(template.HTMLEscapeString(text))}}
	return f
}

// choice is the template data for a figure with several runs.
type choice struct {
	Name    string // name of the radio group
	Legend  string // optional
	Options []option

	// Opening is shown until the reader chooses a run. It's nil except in experiments.
	Opening      *figure
	IsPrediction bool   // the chosen run waits for the reader to step through it
	BarsTitle    string // what the options' bars measure, or ""
}

// IsSwitch reports whether the choice switches a rule on and off.
func (c choice) IsSwitch() bool {
	return slices.ContainsFunc(c.Options, func(o option) bool { return o.Harmful })
}

type option struct {
	Label   string
	Figure  *figure
	Default bool // shown in print, and selected initially unless there's an Opening
	Harmful bool // the run has a rule switched off; also shown in print

	Result string // set in experiments
	Server string // if set, clicking this server in the image selects the run
	Bar    int    // bar height, in percent
}

// newFigure returns the template data for drawn. The figure links to drawn.Run if that's set, and otherwise to start.
func newFigure(drawn article.Figure, film, hash string, start link.Start) *figure {
	if r := drawn.Run; r != nil {
		start = link.Start{Scenario: r.Scenario, At: r.At, Events: r.Events}
	}
	f := stillFigure(drawn)
	f.Address = visualizerURL(start)
	if drawn.HasFilm {
		f.Film = film
		f.Edition = hash
		f.Line = drawn.Line
	}
	return f
}

// stillFigure returns a figure with just drawn's images, and no film or link.
func stillFigure(drawn article.Figure) *figure {
	f := &figure{Description: drawn.Description}
	f.Wide.Light = template.HTML(drawn.Wide.Light)
	f.Wide.Dark = template.HTML(drawn.Wide.Dark)
	f.Narrow.Light = template.HTML(drawn.Narrow.Light)
	f.Narrow.Dark = template.HTML(drawn.Narrow.Dark)
	return f
}

// filmSizes lists the variants of each film. film.js loads whichever suits the window.
var filmSizes = []struct {
	suffix string
	form   article.Form
}{{".wide.js", article.WideFilm}, {".narrow.js", article.NarrowFilm}}

func filmName(stem string, number int) string { return fmt.Sprintf("%s.%d", stem, number) }
