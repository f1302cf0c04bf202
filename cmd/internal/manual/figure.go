package manual

import (
	"html/template"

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
	Explanation []*stop  // the notes after a question, which are folded with its answer
	Unfolded    bool
}

// figure is the input of the template of a figure.
type figure struct {
	Address, Play string // of the visualizer at the stop, and of the embed that plays up to it
	Paused        bool   // the embed opens at the stop instead
	Description   string
	Caption       template.HTML
	// Pictures has the variants by their classes, with which style.css shows one of them. They are part of the
	// page, because a browser refuses an SVG file if the host does not know its MIME type.
	Pictures map[string]template.HTML
}

// stopAt returns one of the stops of the scenario that start opens. step counts from 1.
func stopAt(stops []article.Stop, step int, start link.Start) *stop {
	start.Step = step
	s := &stop{Stop: stops[step-1], Address: visualizer(start)}
	drawn := s.Stop.Figure
	if drawn == nil {
		return s
	}

	// An embed plays from its stop to the next. It would wait at a question, and cannot play into another future.
	start.Embed = true
	if step > 1 && !s.Rewinds && stops[step-2].Choices == nil {
		start.Step--
	} else {
		start.Paused = true
	}
	s.Figure = &figure{Address: s.Address, Play: visualizer(start), Paused: start.Paused, Description: drawn.Description}
	s.Figure.Pictures = map[string]template.HTML{
		"wide light":   template.HTML(drawn.Wide.Light),
		"wide dark":    template.HTML(drawn.Wide.Dark),
		"narrow light": template.HTML(drawn.Narrow.Light),
		"narrow dark":  template.HTML(drawn.Narrow.Dark),
	}
	return s
}
