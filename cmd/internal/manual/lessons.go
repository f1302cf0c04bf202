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
	Stops                   []stop
	Hints                   []string
}

// stop is a stop with its place in the page and in the visualizer.
type stop struct {
	article.Stop
	Number   int
	Address  string
	Section  *section // the section that it begins, or nil
	Pictures map[string]template.HTML
}

// builtInLessons returns the pages of the built-in course.
func (b *builder) builtInLessons() (pages []*page, err error) {
	for _, s := range scenarios.Library() {
		if !s.Lesson() {
			continue
		}
		title := s.Heading()
		if number, numbered := strings.CutPrefix(s.Name, "lesson-"); numbered {
			title = "Lesson " + number + ": " + title
		}
		p, err := b.lessonPage(s, title, b.builtIn(s))
		if err != nil {
			return nil, err
		}
		if p != nil {
			p.Name = s.Name + ".html"
			pages = append(pages, p)
		}
	}
	return pages, nil
}

// unsafeInName matches the characters of a file's name that an address or a host may treat specially.
var unsafeInName = regexp.MustCompile(`[^\pL\pM\pN_.-]`)

// courseLessons returns the pages of a teacher's own course. Their names have a prefix, because a file
// may be called lesson-1 or index.
func (b *builder) courseLessons() (pages []*page, err error) {
	taken := map[string]bool{}
	for _, s := range b.Course {
		p, err := b.lessonPage(s, s.Heading(), link.Start{Open: s.Name})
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
func (b *builder) lessonPage(s scenarios.Scenario, title string, start link.Start) (*page, error) {
	stops, err := b.Article(s)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", s.File(), err)
	}
	if len(stops) == 0 {
		return nil, nil
	}

	l := lesson{Title: title, Summary: s.Summary(), Teaches: s.Teaches(), Address: visualizer(start), Hints: s.Hints()}
	used := anchors{}
	current := &section{Level: 1, Title: title, Anchor: "title"}
	current.Lines = slices.DeleteFunc([]string{l.Teaches, s.Keywords()}, func(line string) bool { return line == "" })
	p := &page{Title: title, Description: cmp.Or(l.Summary, l.Teaches, stops[0].Text), Sections: []*section{current}}
	questions := 0
	for i, original := range stops {
		start.Step = i + 1
		st := stop{Stop: original, Number: start.Step, Address: visualizer(start), Pictures: picturesOf(original.Figure)}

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
			p.Sections = append(p.Sections, current)
		}
		current.Lines = append(current.Lines, st.Text)
		l.Stops = append(l.Stops, st)
	}
	p.Body, err = b.render("lesson.html", l)
	return p, err
}

// picturesOf returns the variants of a figure by their classes, with which style.css shows one of them. They
// are part of the page, because a browser refuses an SVG file if the host does not know its MIME type.
func picturesOf(f *article.Figure) map[string]template.HTML {
	if f == nil {
		return nil
	}
	return map[string]template.HTML{
		"wide light":   template.HTML(f.Wide.Light),
		"wide dark":    template.HTML(f.Wide.Dark),
		"narrow light": template.HTML(f.Narrow.Light),
		"narrow dark":  template.HTML(f.Narrow.Dark),
	}
}
