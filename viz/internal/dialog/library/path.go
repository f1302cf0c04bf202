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

// The path is the top of the library's page. It suggests an order to a newcomer: the introduction, then the
// puzzles, then the course of lessons. Each of these parts has a button that opens its next unfinished
// scenario, and exactly one of these buttons is highlighted. A planner decides the texts and the buttons,
// and the page draws them.
//
// A bookmark is the saved progress in a lesson or a puzzle. Progress.Lessons has both kinds by name, and gives the
// zero bookmark for a scenario that was never opened. Its Step counts from 1. c.On binds the effect of a press to the
// ID of a button, and returns that ID. The kind ui.Primary highlights a button, and Value is for screen readers.

// part is one part of the path through the library: the introduction, the puzzles or the course.
type part struct {
	title   string
	about   string // the line below the title, with the user's progress
	entries []entry
	next    ui.Button // opens the next unfinished entry
	link    ui.Button // a further link; it has no ID if there is none

	intro *scenarios.Scenario // if the part is the introduction
}

// entry is the button of a scenario, with the user's progress in it.
type entry struct {
	ui.Button
	number       int // in its list, or 0
	heading      string
	summary      string // the question of a lesson, or the harm of a puzzle
	progressText string // such as "step 3 of 12" or "solved in 4"; "" if there is no progress
	bookmark     Bookmark
}

// planner decides the texts and the buttons of the path, and of each scenario. It draws nothing.
type planner struct {
	c        widget.Surface // only binds the buttons
	library  *Library
	progress *Progress
	open     string // the name of the open scenario
}

// entryOf returns the button that opens a scenario. That of a lesson continues at its bookmark.
func (p *planner) entryOf(sc *scenarios.Scenario) entry {
	l := p.library
	e := entry{heading: sc.Heading(), summary: sc.Summary(), bookmark: p.progress.Lessons[sc.Name]}
	e.number = cmp.Or(l.LessonNumber(sc.Name), l.PuzzleNumber(sc.Name))

	inCourse := l.LessonNumber(sc.Name) > 0 || l.IsIntro(sc)
	switch {
	case inCourse && e.bookmark.Done:
		e.progressText = "done"
	case inCourse && e.bookmark.Step > 0:
		e.progressText = fmt.Sprintf("step %d of %d", e.bookmark.Step, e.bookmark.Steps)
	case !sc.Lesson() && e.bookmark.Moves > 0: // a solved puzzle, with the fewest moves so far
		e.progressText = "solved in " + strconv.Itoa(e.bookmark.Moves)
	}

	// IconOnly keeps the button from drawing its label, because the page draws the texts over it.
	e.Button = ui.Button{Label: e.heading, Value: cmp.Or(e.progressText, e.summary), IconOnly: true, Selected: sc.Name == p.open}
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

func (p *planner) entriesOf(list []scenarios.Scenario) []entry {
	entries := make([]entry, len(list))
	for i := range list {
		entries[i] = p.entryOf(&list[i])
	}
	return entries
}

// path returns the parts of the path, with the obvious next step highlighted. A teacher's library has only
// its course, if it has lessons.
func (p *planner) path() []part {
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
	// A user who has begun the course continues it. Otherwise the order is introduction, puzzles, course, but a
	// solved puzzle skips the introduction.
	solved := p.progress.done(l.Puzzles)
	inMiddleOfCourse := p.progress.begun(l.Lessons) && p.progress.done(l.Lessons) < len(l.Lessons)
	switch {
	case inMiddleOfCourse:
		course.next.Kind = ui.Primary
	case solved == 0 && l.NextLesson(p.progress) == l.intro:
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

// continueID is the ID of the button that opens the lesson that the user should take next.
const continueID = "library/continue"

// continueButton returns the button that opens a lesson at its bookmark. It has the given ID, except that
// the button of the lesson to take next always has continueID.
func (p *planner) continueButton(id string, lesson *scenarios.Scenario) ui.Button {
	if lesson == p.library.NextLesson(p.progress) {
		id = continueID
	}
	name := p.library.LessonName(lesson)
	b := ui.Button{ID: p.c.On(id, Continue{lesson}), Label: "Start " + name}
	bookmark := p.progress.Lessons[lesson.Name]
	switch {
	case bookmark.Done:
		b.Label = "Repeat " + name
	case bookmark.Step > 1:
		b.Label = fmt.Sprintf("Continue %s at step %d", name, bookmark.Step)
	}
	return b
}

func (p *planner) introPart() part {
	intro := p.library.intro
	e := p.entryOf(intro)
	about := "Two minutes, no prior knowledge"
	next := p.continueButton("library/intro", intro)
	switch {
	case e.bookmark.Done:
		about = "Done"
	case e.bookmark.Step > 1:
		about = "At " + e.progressText
		next.Label = "Continue the introduction" // its card is too narrow for the step
	}
	return part{title: "Introduction", about: about, entries: []entry{e}, next: next, intro: intro}
}

func (p *planner) puzzlesPart() part {
	l := p.library
	unsolved := slices.IndexFunc(l.Puzzles, func(sc scenarios.Scenario) bool { return !p.progress.Lessons[sc.Name].Done })
	due := max(unsolved, 0) // the first puzzle again if all are solved
	verb := "Continue with"
	switch {
	case unsolved < 0:
		verb = "Repeat"
	case p.progress.done(l.Puzzles) == 0:
		verb = "Start"
	}
	return part{
		title:   scenarios.Puzzles,
		about:   "Each puzzle lacks one rule. " + l.solvedText(p.progress),
		entries: p.entriesOf(l.Puzzles),
		next:    ui.Button{ID: p.c.On("library/puzzle", Open{&l.Puzzles[due]}), Label: fmt.Sprintf("%s puzzle %d", verb, due+1)},
	}
}

func (p *planner) coursePart() part {
	l := p.library
	course := part{
		title:   "The course",
		about:   fmt.Sprintf("%d of %d done", p.progress.done(l.Lessons), len(l.Lessons)),
		entries: p.entriesOf(l.Lessons),
	}
	due := l.NextLesson(p.progress)
	// If all lessons are done, or the introduction is next, which has its own button, offer the first lesson.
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
