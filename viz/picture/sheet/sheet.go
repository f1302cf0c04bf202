// Package sheet prints the stops of a scenario as a handout: a page for each question, and a page
// with the answers.
package sheet

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"html/template"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/draw"
	"raftarium/viz/internal/pointing"
	"raftarium/viz/picture"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// MaxStops is the maximum number of stops on a sheet.
const MaxStops = 200

//go:embed sheet.html
var layout string

// Sheet is a handout.
type Sheet struct {
	Title string
	// Front has the notes before the first question, and all questions and tasks. Back has the
	// answers and the later notes, which would reveal them.
	Front, Back []Panel
	// Hints belong to the task, and follow the answers.
	Hints []string
	// Failed describes an expectation that fails in this run, or is "".
	Failed string
}

// Panel is a stop with its picture.
type Panel struct {
	lecture.Stop
	Picture template.HTML
	// Number counts the questions from 1. Setting is a note on the back that introduces the question.
	Number  int
	Setting string
}

// New plays a scenario and draws its stops.
func New(ctx context.Context, code cluster.Code, sc *script.Scenario) (*Sheet, error) {
	stops, err := stopsOf(ctx, code, sc)
	if err != nil {
		return nil, err
	}
	run, err := travel.Open(code, sc, travel.Options{})
	if err != nil {
		return nil, err
	}
	file := scenarios.New(filepath.Base(sc.Source.Name), sc.Source.Text)
	s := &Sheet{Title: file.Title}
	futures, questions := run.Futures(), 0
	first := slices.IndexFunc(stops, func(s lecture.Stop) bool { return s.Ask != nil })
	var view cluster.View
	for i, stop := range stops {
		run.Switch(futures[stop.Future])
		run.SeekEvent(stop.Event)
		if err := picture.Finish(ctx, run); err != nil {
			return nil, err
		}
		run.Session().View(&view)
		options := scene.Options{Asking: stop.Ask != nil || stop.Task || i < first, Progress: scene.AboutProgress(sc.Source.Text)}
		options.Sessions = scene.AboutSessions(sc.Source.Text)
		if stop.Ask == nil {
			options.Subject = pointing.AtNote(stop.Text, &view, run.Session().Stops())
		}
		p := Panel{Stop: stop, Picture: illustrate(&view, file.View(), options)}
		if stop.Ask != nil {
			questions++
			p.Number = questions
			// The note directly after a question is its answer.
			if questions > 1 && stops[i-1].Ask == nil && stops[i-2].Ask == nil && stops[i-1].Future == stop.Future {
				p.Setting = stops[i-1].Text
			}
		}
		if stop.Task {
			s.Hints = file.Hints()
		}
		if questions == 0 || stop.Ask != nil || stop.Task {
			s.Front = append(s.Front, p)
		}
		if questions > 0 && !stop.Task {
			s.Back = append(s.Back, p)
		}
		if s.Failed == "" {
			s.Failed = stop.Failed
		}
	}
	return s, nil
}

func stopsOf(ctx context.Context, code cluster.Code, sc *script.Scenario) ([]lecture.Stop, error) {
	o := lecture.NewOutline(code, sc)
	o.Memory = travel.Memory()
	for !o.Work(10_000) {
		if err := context.Cause(ctx); err != nil {
			return nil, err
		}
	}
	switch n := len(o.Stops); {
	case o.Err != nil:
		return nil, o.Err
	case n == 0:
		return nil, errors.New("the run has no stops: add a line like `at 1s note S1 leads` to its scenario")
	case n > MaxStops:
		return nil, fmt.Errorf("the run has %d stops, but a sheet has room for %d: split the scenario", n, MaxStops)
	}
	return o.Stops, nil
}

// illustrate returns the picture of a stop, on white paper, with a text for screen readers. header is
// the view that the scenario names, or "".
func illustrate(v *cluster.View, header string, options scene.Options) template.HTML {
	paper := ui.Light
	paper.Background = paper.Panel
	options.Theme = &paper
	options.Hidden = v.Hidden
	options.Lesson = v.Hidden != 0
	f := scene.Frame{View: v, Options: options}
	var words strings.Builder
	for i := range v.Servers {
		fmt.Fprintf(&words, "S%d: %s. ", v.Servers[i].ID, f.ServerWords(&v.Servers[i]))
	}
	const width, height, size = 1070, 400, 16
	p := &picture.Picture{Width: width, Height: height, Background: paper.Background}
	if header == "service" {
		f.List = &p.List
		f.Tree = new(ui.Tree)
		f.Options.Labels = true
		f.Options.Type, f.Options.Whole = size/12.0, true
		f.Service(draw.Rect{W: width, H: height}, 0)
	} else {
		p = picture.Slide(v, f.Options, "", width, height, size)
	}
	return template.HTML(p.Inline(`role="img" aria-label="` + template.HTMLEscapeString(words.String()) + `"`))
}

// WriteHTML writes the sheet as a document that needs no other file.
func (s *Sheet) WriteHTML(w io.Writer) error {
	t, err := template.New("sheet").Funcs(template.FuncMap{"dir": picture.Direction}).Parse(layout)
	if err != nil {
		return err
	}
	return t.Execute(w, s)
}
