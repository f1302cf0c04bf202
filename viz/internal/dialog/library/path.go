package library

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"raftarium/internal/teach/scenarios"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The learning path at the top of the page suggests an order for newcomers: introduction, puzzles, course. Each section
// has a button that opens its next unfinished scenario, and exactly one of those buttons is highlighted, with
// ui.Primary. The planner chooses the labels and buttons, and the page draws them.
//
// Progress.Lessons holds bookmarks for puzzles as well as lessons. A scenario that was never opened has the zero
// Bookmark.

// section is one part of the learning path: the introduction, the puzzles or the course.
type section struct {
	title    string
	subtitle string // includes the user's progress
	entries  []entry
	next     ui.Button // opens the next unfinished entry
	link     ui.Button // optional extra link; unused if its ID is empty

	intro *scenarios.Scenario // set only for the introduction
}

// entry is a scenario's button, along with the user's progress.
type entry struct {
	ui.Button
	number       int // lesson or puzzle number, or 0
	heading      string
	summary      string // a lesson's question, or the harm to cause in a puzzle
	progressText string // such as "step 3 of 12" or "solved in 4"; "" if there is no progress
	bookmark     Bookmark
}

// planner chooses the labels and buttons for the learning path and for each scenario. It draws nothing.
type planner struct {
	c        widget.Surface // used only to bind intents
	library  *Library
	progress *Progress
	open     string // the name of the open scenario
}

// tilePrefix and a scenario's name form the node ID of its tile.
const tilePrefix = "scenario/"

// entryOf returns the entry that opens sc. The introduction and the course's lessons resume at their bookmarks.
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
	case !sc.Lesson() && e.bookmark.Moves > 0: // a solved puzzle shows its best score
		e.progressText = "solved in " + strconv.Itoa(e.bookmark.Moves)
	}

	// IconOnly suppresses the button's label, because the page draws its own text on top.
	e.Button = ui.Button{Label: e.heading, Value: cmp.Or(e.progressText, e.summary), IconOnly: true, Selected: sc.Name == p.open}
	if e.number > 0 {
		e.Label = strconv.Itoa(e.number) + ". " + e.heading
	}
	if inCourse {
		e.ID = p.c.On("course/"+sc.Name, Continue{sc})
	} else {
		e.ID = p.c.On(tilePrefix+sc.Name, Open{sc})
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

// path returns the learning path's sections, with the recommended next step highlighted. A teacher's library has only
// the course section, and a library without lessons has none.
func (p *planner) path() []section {
	l := p.library
	if len(l.Lessons) == 0 {
		return nil
	}
	course := p.courseSection()
	if l.Custom {
		course.next.Kind = ui.Primary
		return []section{course}
	}

	intro := p.introSection()
	puzzles := p.puzzlesSection()
	// Recommend the course if the user is partway through it. Otherwise go in order, but skip the introduction once a
	// puzzle has been solved.
	solved := p.progress.countDone(l.Puzzles)
	inMiddleOfCourse := p.progress.anyStarted(l.Lessons) && p.progress.countDone(l.Lessons) < len(l.Lessons)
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

	sections := []section{intro, puzzles, course}
	for i := range sections {
		sections[i].title = strconv.Itoa(i+1) + "  " + sections[i].title
	}
	return sections
}

// continueID identifies the button for the next lesson to take.
const continueID = "library/continue"

// continueButton returns a button that resumes lesson at its bookmark. If it's the next lesson to take, continueID
// overrides id.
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

func (p *planner) introSection() section {
	intro := p.library.intro
	e := p.entryOf(intro)
	subtitle := "A few minutes, for beginners"
	next := p.continueButton("library/intro", intro)
	switch {
	case e.bookmark.Done:
		subtitle = "Done"
	case e.bookmark.Step > 1:
		subtitle = "At " + e.progressText
		next.Label = "Continue the introduction" // the card is too narrow for the step number
	}
	return section{title: "Introduction", subtitle: subtitle, entries: []entry{e}, next: next, intro: intro}
}

func (p *planner) puzzlesSection() section {
	l := p.library
	unsolved := slices.IndexFunc(l.Puzzles, func(sc scenarios.Scenario) bool { return !p.progress.Lessons[sc.Name].Done })
	next := max(unsolved, 0) // start over if all are solved
	verb := "Continue with"
	switch {
	case unsolved < 0:
		verb = "Repeat"
	case p.progress.countDone(l.Puzzles) == 0:
		verb = "Start"
	}
	return section{
		title:    scenarios.Puzzles,
		subtitle: "One rule is off in each. " + l.solvedText(p.progress),
		entries:  p.entriesOf(l.Puzzles),
		next:     ui.Button{ID: p.c.On("library/puzzle", Open{&l.Puzzles[next]}), Label: fmt.Sprintf("%s puzzle %d", verb, next+1)},
	}
}

func (p *planner) courseSection() section {
	l := p.library
	course := section{
		title:    "The course",
		subtitle: fmt.Sprintf("%d of %d done", p.progress.countDone(l.Lessons), len(l.Lessons)),
		entries:  p.entriesOf(l.Lessons),
	}
	next := l.NextLesson(p.progress)
	// Fall back to the first lesson if all are done, or if the introduction is next, since that has its own button.
	if next == nil || next == l.intro {
		next = &l.Lessons[0]
	}
	course.next = p.continueButton("library/course", next)
	if !l.Custom {
		course.subtitle = "Lessons that go with the paper. " + course.subtitle
		course.link = p.c.Link("library/link/2", widget.Item{Label: "The Raft paper", Intent: widget.OpenPaper{}})
	}
	return course
}
