package manual

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/internal/format/link"
	"raftarium/internal/teach/scenarios"
)

// lesson is the data for the lesson.html template.
type lesson struct {
	Title, Summary, Teaches string
	Address                 string // link to the visualizer
	Stops, Questions        []*stop
	Hints                   []string
}

// maxCourseFilms limits how many of a course's figures get a film. The book's films average a tenth of a second to
// record, and take up to 1.3 MB each.
const maxCourseFilms = 200

// unsafeInName matches file name characters that URLs or hosts may treat specially.
var unsafeInName = regexp.MustCompile(`[^\pL\pM\pN_.-]`)

// lessonRequests returns a request for each stop that needs a figure. Only the first maxFilms of them get a film.
func lessonRequests(stops []article.Stop, style article.Request, maxFilms int) (requests []article.Request) {
	previous := 0
	for i, s := range stops {
		if s.Repeats {
			continue
		}
		r := style
		r.Step = i + 1
		r.After = previous
		r.Form = article.Still
		if len(requests) < maxFilms {
			r.Form = article.Poster
		}
		requests = append(requests, r)
		previous = r.Step
	}
	return requests
}

// arrangeLesson organises a lesson's stops into sections, starting a new one at each question or task. Notes that
// follow a question in the same future show what happens next, so they become part of its answer. figures is keyed by
// step number.
func arrangeLesson(s scenarios.Scenario, stops []article.Stop, figures map[int]*figure) (lesson, []*section) {
	start := link.Start{Open: s.Name}
	l := lesson{Title: s.Heading(), Summary: s.Summary(), Teaches: s.Teaches(), Address: visualizerURL(start), Hints: s.Hints()}
	current := &section{Level: 1, Title: l.Title, Anchor: titleAnchor}
	current.Lines = slices.DeleteFunc([]string{l.Teaches, s.Keywords()}, func(line string) bool { return line == "" })
	sections := []*section{current}

	used := anchors{}
	for i := range stops {
		start.Step = i + 1
		st := &stop{Stop: stops[i], Address: visualizerURL(start), Figure: figures[start.Step]}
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
	markSpoilers(l.Stops)
	return l, sections
}

// describeLesson returns the text for link previews of a lesson's page.
func describeLesson(s scenarios.Scenario, stops []article.Stop) string {
	if isCase := stops[0].CaseHeading != ""; isCase { // what it teaches is its answer
		return cmp.Or(s.Summary(), stops[0].Text)
	}
	return cmp.Or(s.Summary(), s.Teaches(), stops[0].Text)
}

// markSpoilers flags the first figure after each question, so that the page hides it until the reader has answered.
// Such a figure shows a later state, or marks that the question left out.
func markSpoilers(stops []*stop) {
	open := 0 // the last question not yet followed by a figure
	for _, s := range stops {
		if s.Figure != nil {
			s.Spoils = open
			open = 0
		}
		open = cmp.Or(s.Number, open)
	}
}
