package library

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"raftarium/docs/scenarios"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// part is one part of the path through the library: the introduction, the puzzles or the course.
type part struct {
	title   string
	about   string // with the progress
	entries []entry
	next    ui.Button // opens the entry that is due
	link    ui.Button // optional

	intro *scenarios.Scenario // if the part is the introduction
}

// entry is the button of a scenario, with the user's progress in it.
type entry struct {
	ui.Button
	number  int // in its list, or 0
	heading string
	summary string // the question of a lesson, or the harm of a puzzle
	state   string // the progress in words, or ""
	mark    Bookmark
}

// entryOf returns the button that opens a scenario. That of a lesson continues at its bookmark.
func (p *page) entryOf(sc *scenarios.Scenario) entry {
	l := p.library
	e := entry{heading: sc.Heading(), summary: sc.Summary(), mark: p.Progress.Lessons[sc.Name]}
	e.number = cmp.Or(l.LessonNumber(sc.Name), l.PuzzleNumber(sc.Name))

	inCourse := l.LessonNumber(sc.Name) > 0 || l.IsIntro(sc)
	switch {
	case inCourse && e.mark.Done:
		e.state = "done"
	case inCourse && e.mark.Step > 0:
		e.state = fmt.Sprintf("step %d of %d", e.mark.Step, e.mark.Steps)
	case !sc.Lesson() && e.mark.Moves > 0:
		e.state = "solved in " + strconv.Itoa(e.mark.Moves)
	}

	e.Button = ui.Button{Label: e.heading, Value: cmp.Or(e.state, e.summary), IconOnly: true, Selected: sc.Name == p.Open}
	if e.number > 0 {
		e.Label = strconv.Itoa(e.number) + ". " + e.heading
	}
	if inCourse {
		e.ID = p.c.On("course/"+sc.Name, Continue{sc})
	} else {
		e.ID = p.c.On("scenario/"+sc.Name, Open{sc})
	}
	return e
}

func (p *page) entriesOf(list []scenarios.Scenario) []entry {
	entries := make([]entry, len(list))
	for i := range list {
		entries[i] = p.entryOf(&list[i])
	}
	return entries
}

// path returns the parts of the path, with the obvious next step highlighted. A teacher's library has only
// its course, if it has lessons.
func (p *page) path() []part {
	l := p.library
	if len(l.Lessons) == 0 {
		return nil
	}
	course := p.coursePart()
	if l.Custom {
		course.next.Kind = ui.Primary
		return []part{course}
	}

	intro := p.introPart()
	puzzles := p.puzzlesPart()
	solved := p.Progress.done(l.Puzzles)
	switch {
	case p.Progress.begun(l.Lessons) && p.Progress.done(l.Lessons) < len(l.Lessons):
		course.next.Kind = ui.Primary
	case solved == 0 && l.DueLesson(p.Progress) == l.intro:
		intro.next.Kind = ui.Primary
	case solved < len(l.Puzzles):
		puzzles.next.Kind = ui.Primary
	default:
		course.next.Kind = ui.Primary
	}

	parts := []part{intro, puzzles, course}
	for i := range parts {
		parts[i].title = strconv.Itoa(i+1) + "  " + parts[i].title
	}
	return parts
}

// continueID is the ID of the button that opens the due lesson.
const continueID = "library/continue"

// continueButton returns the button that opens a lesson at its bookmark. id applies unless the lesson is due.
func (p *page) continueButton(id string, lesson *scenarios.Scenario) ui.Button {
	if lesson == p.library.DueLesson(p.Progress) {
		id = continueID
	}
	name := p.library.LessonName(lesson)
	b := ui.Button{ID: p.c.On(id, Continue{lesson}), Label: "Start " + name}
	switch mark := p.Progress.Lessons[lesson.Name]; {
	case mark.Done:
		b.Label = "Repeat " + name
	case mark.Step > 1:
		b.Label = fmt.Sprintf("Continue %s at step %d", name, mark.Step)
	}
	return b
}

func (p *page) introPart() part {
	intro := p.library.intro
	e := p.entryOf(intro)
	about := "Two minutes, no prior knowledge"
	next := p.continueButton("library/intro", intro)
	switch {
	case e.mark.Done:
		about = "Done"
	case e.mark.Step > 1:
		about = "At " + e.state
		next.Label = "Continue the introduction" // its card is too narrow for the step
	}
	return part{title: "Introduction", about: about, entries: []entry{e}, next: next, intro: intro}
}

func (p *page) puzzlesPart() part {
	l := p.library
	unsolved := slices.IndexFunc(l.Puzzles, func(sc scenarios.Scenario) bool { return !p.Progress.Lessons[sc.Name].Done })
	due := max(unsolved, 0)
	verb := "Continue with"
	switch {
	case unsolved < 0:
		verb = "Repeat"
	case p.Progress.done(l.Puzzles) == 0:
		verb = "Start"
	}
	return part{
		title:   scenarios.Puzzles,
		about:   "Each puzzle lacks one rule. " + l.solvedText(p.Progress),
		entries: p.entriesOf(l.Puzzles),
		next:    ui.Button{ID: p.c.On("library/puzzle", Open{&l.Puzzles[due]}), Label: fmt.Sprintf("%s puzzle %d", verb, due+1)},
	}
}

func (p *page) coursePart() part {
	l := p.library
	course := part{
		title:   "The course",
		about:   fmt.Sprintf("%d of %d done", p.Progress.done(l.Lessons), len(l.Lessons)),
		entries: p.entriesOf(l.Lessons),
	}
	due := l.DueLesson(p.Progress)
	if due == nil || due == l.intro {
		due = &l.Lessons[0]
	}
	course.next = p.continueButton("library/course", due)
	if !l.Custom {
		course.about = "Lessons that go with the paper. " + course.about
		course.link = p.c.Link("library/link/2", widget.Item{Label: "The Raft paper", Intent: widget.OpenPaper{}})
	}
	return course
}
