package manual

import (
	"fmt"
	"html/template"
	"io/fs"
	"path"
	"slices"
	"strings"

	"raftarium/docs/scenarios"
)

// audiences lists the Markdown files of the manual, as patterns.
var audiences = []struct{ title, patterns string }{
	{"Learn Raft", "docs/tutorial.md docs/stage.md docs/puzzles.md docs/questions.md"},
	{"Write your own Raft", "tests/exercises/README.md tests/exercises/[0-9]*/README.md"},
	{"Debug an MIT 6.5840 lab", "docs/labs.md docs/troubleshooting.md"},
	{"Teach", "docs/teaching.md docs/exams.md docs/puzzles.md"},
	{"Test an implementation", "docs/own-raft.md docs/go-api.md docs/hunting.md docs/etcd.md"},
	{"Run it for real", "docs/serve.md docs/benchmarks.md"},
	{"Look something up", "README.md docs/reference.md docs/scenarios.md docs/keys.md docs/commands.md docs/json.md docs/rules.md docs/page.md docs/divergences.md CHANGELOG.md"},
	{"Contribute", "CONTRIBUTING.md docs/design.md docs/packages.md docs/testing.md"},
}

// pageName returns the name of the page for a file, or "" if the manual does not have it.
func pageName(file string) string {
	for _, a := range audiences {
		for pattern := range strings.FieldsSeq(a.patterns) {
			if matches, _ := path.Match(pattern, file); matches {
				stem := strings.TrimSuffix(strings.TrimSuffix(file, ".md"), "/README")
				return strings.ToLower(path.Base(stem)) + ".html"
			}
		}
	}
	return ""
}

// addPages adds all pages and their list.
func (b *builder) addPages() error {
	var groups []group
	for _, a := range audiences {
		g := group{Title: a.title}
		for pattern := range strings.FieldsSeq(a.patterns) {
			files, _ := fs.Glob(b.source, pattern) // the patterns are valid
			for _, file := range files {
				p, err := b.convert(file)
				if err != nil {
					return fmt.Errorf("%s: %w", file, err)
				}
				if file == "README.md" { // its heading is only the name of the program
					p.Title = "Overview and installation"
				}
				b.pages[pageName(file)] = p
				g.Entries = append(g.Entries, entry{p.Title, pageName(file)})
			}
		}
		if strings.HasPrefix(a.patterns, "tests/exercises/") {
			b.linkInOrder(g.Entries)
		}
		groups = append(groups, g)
	}

	if b.Sheet != nil {
		lessons, err := b.addLessons()
		if err != nil {
			return err
		}
		b.linkInOrder(lessons)
		groups = slices.Insert(groups, 1, group{"Read the lessons", lessons})
	}
	b.pages["index.html"] = page{Title: "Manual", Groups: groups}
	return nil
}

// linkInOrder ends each page of a course with a link to the next one.
func (b *builder) linkInOrder(course []entry) {
	for i := 1; i < len(course); i++ {
		name := course[i-1].Address
		p := b.pages[name]
		p.Next = &course[i]
		b.pages[name] = p
	}
}

// addLessons adds a page for each lesson, with the sections of its handout.
func (b *builder) addLessons() (lessons []entry, err error) {
	for _, s := range scenarios.Library() {
		if !s.Lesson() {
			continue
		}
		sheet, err := b.Sheet(s)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", s.File(), err)
		}
		_, body, found := strings.Cut(string(sheet), "</style>")
		if !found {
			return nil, fmt.Errorf("the handout of %s has no style sheet before its sections", s.File())
		}
		body = strings.TrimSuffix(strings.TrimSpace(body), "</html>")

		name := s.Name + ".html"
		b.pages[name] = page{Title: s.Heading(), Body: template.HTML(body), Run: b.runAddress(s)}
		title := s.Heading()
		if number, numbered := strings.CutPrefix(s.Name, "lesson-"); numbered {
			title = "Lesson " + number + ": " + title
		}
		lessons = append(lessons, entry{title, name})
	}
	return lessons, nil
}
