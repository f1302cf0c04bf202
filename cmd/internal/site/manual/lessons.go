package manual

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/docs/scenarios"
	"raftarium/web/link"
)

// lesson is the input of the template of a lesson.
type lesson struct {
	Title, Summary, Teaches string
	Address                 string // in the visualizer
	Stops, Questions        []*stop
	Hints                   []string
}

// maxCourseFilms is the number of figures in a course that get a film. A film of the book takes a tenth of a second
// to record on average, and up to 1.3 MB of the site.
const maxCourseFilms = 200

// unsafeInName matches the characters of a file's name that an address or a host may treat specially.
var unsafeInName = regexp.MustCompile(`[^\pL\pM\pN_.-]`)

// lessonRequests returns a request for each stop that needs a figure. The first ones get a film, up to a number.
func lessonRequests(stops []article.Stop, style article.Request, films int) (requests []article.Request) {
	var previous article.Moment
	for i, s := range stops {
		if s.Repeats {
			continue
		}
		r := style
		r.Moment = article.Moment{Step: i + 1}
		r.After = previous
		r.Form = article.Still
		if len(requests) < films {
			r.Form = article.Poster
		}
		requests = append(requests, r)
		previous = r.Moment
	}
	return requests
}

// arrangeLesson arranges the stops of a lesson. Each question and each task begins a section. The notes that follow a
// question in its future show what happens next, so they belong to its answer. figures has the figures by their steps.
func arrangeLesson(s scenarios.Scenario, stops []article.Stop, figures map[int]*figure) (lesson, []*section) {
	start := link.Start{Open: s.Name}
	l := lesson{Title: s.Heading(), Summary: s.Summary(), Teaches: s.Teaches(), Address: visualizer(start), Hints: s.Hints()}
	current := &section{Level: 1, Title: l.Title, Anchor: titleAnchor}
	current.Lines = slices.DeleteFunc([]string{l.Teaches, s.Keywords()}, func(line string) bool { return line == "" })
	sections := []*section{current}

	used := anchors{}
	for i := range stops {
		start.Step = i + 1
		st := &stop{Stop: stops[i], Address: visualizer(start), Figure: figures[start.Step]}
		heading := ""
		if st.Choices != nil {
			l.Questions = append(l.Questions, st)
			st.Number = len(l.Questions)
			heading = fmt.Sprintf("Question %d", st.Number)
		} else if st.Task != nil {
			heading = "Your turn"
		}
		if heading != "" {
			current = &section{Level: 2, Title: heading, Anchor: used.add(heading)}
			st.Section = current
			sections = append(sections, current)
		}
		current.Lines = append(current.Lines, st.Text)

		goesOn := i > 0 && heading == "" && !st.Rewinds
		if last := len(l.Stops) - 1; goesOn && l.Stops[last].Choices != nil {
			l.Stops[last].Explanation = append(l.Stops[last].Explanation, st)
		} else {
			l.Stops = append(l.Stops, st)
		}
	}
	coverAnswers(l.Stops)
	return l, sections
}

// coverAnswers marks the first figure after each question. It shows a later instant, or has the marks that the
// question omits, so the page covers it until the reader has answered.
func coverAnswers(stops []*stop) {
	open := 0 // the last question after which no figure has come yet
	for _, s := range stops {
		if s.Figure != nil {
			s.Spoils = open
			open = 0
		}
		open = cmp.Or(s.Number, open)
	}
}
