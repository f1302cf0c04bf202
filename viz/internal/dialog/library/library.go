// Package library is the page that lists the lessons and scenarios, with the user's progress in them.
package library

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script/plain"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
)

// A library is either the built-in one, or a custom one from a teacher's folder. The built-in one has an
// introduction, puzzles, a course of numbered lessons, and further scenarios. In a custom one, all lessons
// form the course, and there is no introduction and no list of puzzles. A puzzle is a task in which one rule of Raft is
// off, and the user must make Raft fail. The methods that draw a library are in draw.go.

// Library has the scenarios that the user can open by name.
type Library struct {
	All     []scenarios.Scenario
	Lessons []scenarios.Scenario // those of All that form the course, in order, without the introduction
	Puzzles []scenarios.Scenario // the built-in ones, in order
	Custom  bool                 // the scenarios come from a teacher's folder

	intro    *scenarios.Scenario // the introduction; nil in a custom library
	course   string              // identifies a custom library in the saved progress
	pictures thumbnails
	index    *scenarios.Index // nil before the first search
	query    string           // of the last call of Search
	topics   []Topic          // the result of that call; nil before the first
}

// Topic is a group of scenarios in the library.
type Topic struct {
	Title     string
	Scenarios []scenarios.Scenario
	Answers   []scenarios.Match // only in the results of a search
}

// New returns a library of scenarios, or the built-in one if there are none. course identifies the
// scenarios in the saved progress. If it is "", the first scenario does.
func New(all []scenarios.Scenario, course string) Library {
	l := Library{All: all, Custom: len(all) > 0, course: course}
	if !l.Custom {
		l.All = scenarios.Library()
	}
	for i := range l.All {
		sc := &l.All[i]
		switch {
		case !l.Custom && sc.Name == scenarios.Intro:
			l.intro = sc
		case !l.Custom && sc.Topic() == scenarios.Puzzles:
			l.Puzzles = append(l.Puzzles, *sc)
		case sc.Lesson():
			l.Lessons = append(l.Lessons, *sc)
		}
	}
	return l
}

// Has reports whether a file is one of the library's.
func (l *Library) Has(file *scenarios.Scenario) bool { return slices.Contains(l.All, *file) }

// IsIntro reports whether a scenario is the introduction of the built-in course. A teacher's file with
// that name is an ordinary lesson.
func (l *Library) IsIntro(sc *scenarios.Scenario) bool {
	return l.intro != nil && sc.Name == l.intro.Name
}

// LessonName returns the name of a lesson of the course in a sentence: "lesson 3" or "the introduction".
func (l *Library) LessonName(sc *scenarios.Scenario) string {
	if l.IsIntro(sc) {
		return "the introduction"
	}
	return "lesson " + strconv.Itoa(l.LessonNumber(sc.Name))
}

// LessonNumber returns the position of a lesson in the course, from 1. It is 0 for another name.
func (l *Library) LessonNumber(name string) int {
	return 1 + slices.IndexFunc(l.Lessons, func(s scenarios.Scenario) bool { return s.Name == name })
}

// ComputePictures does the work of one tick for the pictures on the tiles of the last layout, and reports whether one
// is new. The picture of a scenario needs a simulation, which takes several ticks.
func (l *Library) ComputePictures(code cluster.Code) bool { return l.pictures.work(code) }

// ComputesPictures reports whether [Library.ComputePictures] has work left. It does no work itself.
func (l *Library) ComputesPictures() bool { return l.pictures.pending() }

// Search returns the scenarios that match a query, as one topic. For an empty query, it returns all
// scenarios except the lessons and the puzzles, which the page lists separately. Neighbours with the same
// topic then form a group.
// The result is cached until the query changes, so the caller must not modify it.
func (l *Library) Search(query string) []Topic {
	query = strings.TrimSpace(query)
	if l.topics != nil && query == l.query {
		return l.topics
	}
	l.query = query
	if query != "" {
		l.topics = []Topic{l.results(query)}
		return l.topics
	}

	l.topics = []Topic{} // not nil, so that an empty result is cached too
	for _, sc := range l.All {
		if sc.Lesson() || l.PuzzleNumber(sc.Name) > 0 {
			continue
		}
		title := cmp.Or(sc.Topic(), "Scenarios")
		continuesTopic := len(l.topics) > 0 && strings.EqualFold(l.topics[len(l.topics)-1].Title, title)
		if !continuesTopic {
			l.topics = append(l.topics, Topic{Title: title})
		}
		last := &l.topics[len(l.topics)-1]
		last.Scenarios = append(last.Scenarios, sc)
	}
	return l.topics
}

// Find returns the scenario with a name. A teacher's file has precedence over a built-in one.
func (l *Library) Find(name string) (*scenarios.Scenario, error) {
	name = norm.NFC.String(name) // a letter with an accent has two encodings
	if i := slices.IndexFunc(l.All, func(s scenarios.Scenario) bool { return strings.EqualFold(s.Name, name) }); i >= 0 {
		return &l.All[i], nil
	}
	if builtIn, ok := scenarios.Find(name); ok {
		return &builtIn, nil
	}

	text := "There is no scenario " + names.Quoted(name) + "."
	if near := scenarios.Nearest(name, l.All); len(near) > 0 {
		text += " Did you mean " + strings.Join(near, " or ") + "?"
	}
	return nil, errors.New(text)
}

// PuzzleNumber returns the position of a built-in puzzle, from 1. It is 0 for another name.
func (l *Library) PuzzleNumber(name string) int {
	return 1 + slices.IndexFunc(l.Puzzles, func(s scenarios.Scenario) bool { return s.Name == name })
}

// solvedText returns a text such as "3 of 12 solved".
func (l *Library) solvedText(p *Progress) string {
	return fmt.Sprintf("%d of %d solved", p.done(l.Puzzles), len(l.Puzzles))
}

// answeredMatches is the number of best matches whose answers stand above the tiles.
const answeredMatches = 3

// results returns the scenarios and the answers that fit a query, the best first. A search also finds common questions
// about Raft that have a written answer. The page shows the best answers as text, and below them a tile for each scenario.
func (l *Library) results(query string) Topic {
	if l.index == nil { // most visitors never search, so the start does not pay for it
		l.index = scenarios.NewIndex(l.All)
	}
	matches := l.index.Rank(query)
	t := Topic{Title: plain.Plural(len(matches), "result", "results")}
	if len(matches) > 0 && matches[0].Partial {
		t.Title = "No direct answer. Closest:"
	}
	for i, m := range matches {
		if m.Scenario != nil {
			t.Scenarios = append(t.Scenarios, *m.Scenario)
		}
		// A question without a scenario has no tile, so only its answer can show it.
		if m.Question != nil && (i < answeredMatches || m.Scenario == nil) {
			t.Answers = append(t.Answers, m)
		}
	}
	return t
}

// progressKey returns the key in the store for the progress in the library's course.
func (l *Library) progressKey() string {
	if !l.Custom {
		return progressKey
	}
	return progressKey + ":" + cmp.Or(l.course, l.All[0].Name+":"+l.All[0].Heading())
}

// LoadProgress returns the stored progress in the library's course.
func (l *Library) LoadProgress(store widget.Store) Progress {
	stored := store.Load(l.progressKey())
	p := parseProgress(stored)
	if stored != "" || !l.Custom {
		return p
	}

	// Earlier releases stored all courses under the key of the built-in one. Take this course's bookmarks from
	// there.
	shared := parseProgress(store.Load(progressKey))
	for name, b := range shared.Lessons {
		if _, builtIn := scenarios.Find(name); builtIn {
			continue
		}
		if file, err := l.Find(name); err == nil {
			p.Lessons[file.Name] = b
			if name == shared.Last {
				p.Last = file.Name
			}
		}
	}
	return p
}

// SaveProgress records in p and in the store that the user is at stops[stop] of a lesson. The lesson is
// done at its last stop, unless taskOpen says that the user has yet to solve a task there. moves is the
// number of moves that the user has played in a task in turns, or 0.
func (l *Library) SaveProgress(store widget.Store, p *Progress, lesson string, stops []lecture.Stop, stop int, taskOpen bool, moves int) {
	finished := stop+1 == len(stops) && !taskOpen
	b := Bookmark{Step: stop + 1, Steps: len(stops), Text: checksum(stops[stop].Text), Done: finished}
	if finished {
		b.Moves = moves
	}
	b = b.withAchievementsOf(p.Lessons[lesson])

	inCourse := l.LessonNumber(lesson) > 0 // the introduction or a puzzle keeps the user's place in the course
	changesLesson := inCourse && p.Last != lesson
	if !changesLesson && p.Lessons[lesson] == b {
		return
	}

	// Another tab may have stored further progress. Merge it before b goes in, because merge would replace the new
	// place with the stored one.
	p.merge(l.LoadProgress(store))
	b = b.withAchievementsOf(p.Lessons[lesson])
	if inCourse {
		p.Last = lesson
	}
	p.Lessons[lesson] = b
	text, _ := json.Marshal(p) // it has only strings, numbers and booleans
	store.Store(l.progressKey(), string(text))
}

// NextLesson returns the lesson that the user should take next, or nil if all are done. That is the first
// unfinished one, counting from the last open lesson and wrapping around. The introduction comes first,
// until it is done or a numbered lesson has begun.
func (l *Library) NextLesson(p *Progress) *scenarios.Scenario {
	if l.intro != nil && !p.Lessons[l.intro.Name].Done && !p.begun(l.Lessons) {
		return l.intro
	}
	from := max(l.LessonNumber(p.Last)-1, 0)
	for i := range l.Lessons {
		if lesson := &l.Lessons[(from+i)%len(l.Lessons)]; !p.Lessons[lesson.Name].Done {
			return lesson
		}
	}
	return nil
}
