package manual

import (
	"cmp"
	"fmt"
	"html/template"
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/internal/article"
	"raftarium/docs/scenarios"
	"raftarium/web/link"
)

// lesson is the input of the template of a lesson.
type lesson struct {
	Title, Summary, Teaches string
	Address                 string // in the visualizer
	Stops                   []*stop
	Hints                   []string
}

// unsafeInName matches the characters of a file's name that an address or a host may treat specially.
var unsafeInName = regexp.MustCompile(`[^\pL\pM\pN_.-]`)

// courseLessons returns the pages of a teacher's own course. Their names have a prefix, because a file
// may be called lesson-1 or index.
func (b *builder) courseLessons() (pages []*page, err error) {
	if b.Article == nil {
		return nil, nil
	}
	taken := map[string]bool{}
	for _, s := range b.Course {
		p, err := b.lessonPage(s)
		if err != nil {
			return nil, err
		}
		if p == nil {
			continue
		}
		stem := "course-" + unsafeInName.ReplaceAllString(strings.ToLower(s.Name), "-")
		for taken[stem] {
			stem += "-"
		}
		taken[stem] = true
		p.Name = stem + ".html"
		pages = append(pages, p)
	}
	return pages, nil
}

// lessonPage returns the page of a lesson without its name, or nil if the lesson gets none.
func (b *builder) lessonPage(s scenarios.Scenario) (*page, error) {
	stops, err := b.Article(s, article.Selection{})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", s.File(), err)
	}
	if len(stops) == 0 {
		return nil, nil
	}

	l, sections := arrangeLesson(s, stops)
	p := &page{Title: l.Title, Description: cmp.Or(l.Summary, l.Teaches, stops[0].Text), Sections: sections, Book: true}
	p.draw = func() (template.HTML, error) {
		drawn, err := b.Article(s, article.Selection{All: true})
		if err != nil {
			return "", err
		}
		l, _ := arrangeLesson(s, drawn)
		return b.render("lesson.html", l)
	}
	return p, nil
}

// arrangeLesson arranges the stops of a lesson. Each question and each task begins a section. The notes that follow a
// question in its future show what happens next, so they belong to its answer.
func arrangeLesson(s scenarios.Scenario, stops []article.Stop) (lesson, []*section) {
	start := link.Start{Open: s.Name}
	l := lesson{Title: s.Heading(), Summary: s.Summary(), Teaches: s.Teaches(), Address: visualizer(start), Hints: s.Hints()}
	current := &section{Level: 1, Title: l.Title, Anchor: titleAnchor}
	current.Lines = slices.DeleteFunc([]string{l.Teaches, s.Keywords()}, func(line string) bool { return line == "" })
	sections := []*section{current}

	used := anchors{}
	questions := 0
	for i := range stops {
		st := stopAt(stops, i+1, start)
		heading := ""
		if st.Choices != nil {
			questions++
			heading = fmt.Sprintf("Question %d", questions)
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
	return l, sections
}
