// Package library implements the page that lists the lessons and scenarios, and tracks the user's progress through
// them.
//
// The built-in [Library] contains an introduction, puzzles, a course of numbered lessons and other scenarios. In a
// puzzle, one of Raft's rules is off and the user has to make Raft fail. A custom library comes from a teacher's
// folder. All its lessons belong to the course, and it has no introduction or puzzle list.
//
// Start at [Library.Draw] for the layout, and at [Progress] for the saved state.
package library

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"raftarium/internal/teach/cases"
	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
)

// Library holds the scenarios that the user can open by name.
type Library struct {
	// FindUnlisted, if set, looks up a rule's demonstration. It returns nil for an unknown name.
	FindUnlisted func(name string) *scenarios.Scenario

	All     []scenarios.Scenario
	Lessons []scenarios.Scenario // the course, in order, excluding the introduction
	Puzzles []scenarios.Scenario // the built-in puzzles, in order
	Custom  bool                 // the scenarios come from a teacher's folder

	intro      *scenarios.Scenario // nil in a custom library
	course     string              // identifies a custom library in the saved progress
	thumbnails thumbnails
	index      *searchIndex // built on the first search
	query      string       // the most recent Search query
	topics     []Topic      // cached result for query, or nil
}

// Topic is a group of scenarios in the library.
type Topic struct {
	Title     string
	Scenarios []scenarios.Scenario
	Answers   []scenarios.Match // set only in search results
}

// superseded lists the built-in scenarios whose story a lesson or a demonstration tells better. They have no tile, but
// still open by name.
var superseded = []string{"figure8-futures", "lagging-snapshot", "persistent-vote", "session-expired", "lost-append", "old-round"}

func isSuperseded(sc scenarios.Scenario) bool { return slices.Contains(superseded, sc.Name) }

// New returns a library of the given scenarios, or the built-in library if all is empty. course identifies the library
// in the saved progress. If it's "", the first scenario is used instead.
func New(all []scenarios.Scenario, course string) Library {
	l := Library{All: all, Custom: len(all) > 0, course: course}
	if !l.Custom {
		l.All = slices.DeleteFunc(scenarios.Library(), isSuperseded)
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

// With returns a copy of a teacher's library in which file replaces the scenario of the same name.
func (l *Library) With(file scenarios.Scenario) Library {
	all := slices.Clone(l.All)
	for i := range all {
		if all[i].Name == file.Name {
			all[i] = file
		}
	}
	next := New(all, l.course)
	next.FindUnlisted = l.FindUnlisted
	return next
}

// Has reports whether file is in the library.
func (l *Library) Has(file *scenarios.Scenario) bool { return slices.Contains(l.All, *file) }

// IsIntro reports whether sc is the built-in introduction. A teacher's file with the same name is an ordinary lesson.
func (l *Library) IsIntro(sc *scenarios.Scenario) bool {
	return l.intro != nil && sc.Name == l.intro.Name
}

// LessonName returns a lesson's name for use mid-sentence: "lesson 3" or "the introduction".
func (l *Library) LessonName(sc *scenarios.Scenario) string {
	if l.IsIntro(sc) {
		return "the introduction"
	}
	return "lesson " + strconv.Itoa(l.LessonNumber(sc.Name))
}

// LessonNumber returns the named lesson's 1-based position in the course, or 0 if it isn't there.
func (l *Library) LessonNumber(name string) int {
	return 1 + slices.IndexFunc(l.Lessons, func(s scenarios.Scenario) bool { return s.Name == name })
}

// ComputeThumbnails does one tick's worth of work on the thumbnails that the last layout pass requested, and reports
// whether it finished any. Each thumbnail needs a simulation, which takes several ticks.
func (l *Library) ComputeThumbnails(code cluster.Code) bool { return l.thumbnails.work(code) }

// ThumbnailsPending reports whether [Library.ComputeThumbnails] has work left.
func (l *Library) ThumbnailsPending() bool { return l.thumbnails.pending() }

// Search returns the scenarios that match query, as a single topic. An empty query returns everything except lessons
// and puzzles, which the page lists separately, and groups consecutive scenarios that share a topic.
//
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

// Find looks up a scenario by name. A teacher's files take precedence over built-in ones.
func (l *Library) Find(name string) (*scenarios.Scenario, error) {
	name = norm.NFC.String(name) // accented letters can be encoded in two ways
	if i := slices.IndexFunc(l.All, func(s scenarios.Scenario) bool { return strings.EqualFold(s.Name, name) }); i >= 0 {
		return &l.All[i], nil
	}
	if builtIn, ok := scenarios.Find(name); ok {
		return &builtIn, nil
	}
	if file := cases.Find(name); file != nil {
		return file, nil
	}
	if l.FindUnlisted != nil {
		if file := l.FindUnlisted(name); file != nil {
			return file, nil
		}
	}

	text := "There is no scenario " + names.QuoteShort(name) + "."
	if near := scenarios.Nearest(name, l.All); len(near) > 0 {
		text += " Did you mean " + strings.Join(near, " or ") + "?"
	}
	return nil, errors.New(text)
}

// Intent returns the intent of a "scenario/NAME" node even if the page draws no such tile, so that a script can still
// press it. It returns nil for any other ID.
func (l *Library) Intent(id string) widget.Intent {
	name, isTile := strings.CutPrefix(id, tilePrefix)
	if !isTile {
		return nil
	}
	file, err := l.Find(name)
	if err != nil {
		return nil
	}
	return Open{file}
}

// PuzzleNumber returns the named built-in puzzle's 1-based position, or 0 if there is no such puzzle.
func (l *Library) PuzzleNumber(name string) int {
	return 1 + slices.IndexFunc(l.Puzzles, func(s scenarios.Scenario) bool { return s.Name == name })
}

// solvedText returns a label such as "3 of 12 solved".
func (l *Library) solvedText(p *Progress) string {
	return fmt.Sprintf("%d of %d solved", p.countDone(l.Puzzles), len(l.Puzzles))
}

// results returns the matches for query. The built-in library also searches the cases and the rules' demonstrations.
func (l *Library) results(query string) Topic {
	if file, ok := l.numbered(query); ok {
		return Topic{Title: "1 result", Scenarios: []scenarios.Scenario{file}}
	}
	if l.index == nil { // built lazily, because most users never search
		files := l.All
		if !l.Custom {
			files = slices.Concat(files, cases.All(), demonstrations(l.FindUnlisted))
		}
		l.index = newSearchIndex(files)
	}
	return l.index.results(query)
}

var numberedTitle = regexp.MustCompile(`^(lesson|puzzle|case)[ -]*(\d+)$`)

// numbered returns the file that the screen shows under a number, if query is like "lesson 3".
func (l *Library) numbered(query string) (file scenarios.Scenario, ok bool) {
	match := numberedTitle.FindStringSubmatch(strings.ToLower(query))
	if match == nil {
		return file, false
	}

	var series []scenarios.Scenario
	switch kind := match[1]; {
	case kind == "lesson":
		series = l.Lessons
	case kind == "puzzle":
		series = l.Puzzles
	case !l.Custom:
		series = cases.All()
	}
	number, err := strconv.Atoi(match[2])
	if err != nil || number < 1 || number > len(series) {
		return file, false
	}
	return series[number-1], true
}

// progressKey returns the store key for this library's progress.
func (l *Library) progressKey() string {
	if !l.Custom {
		return progressKey
	}
	return progressKey + ":" + cmp.Or(l.course, l.All[0].Name+":"+l.All[0].Heading())
}

// LoadProgress loads the user's saved progress for this library.
func (l *Library) LoadProgress(store widget.Store) Progress {
	stored := store.Load(l.progressKey())
	p := parseProgress(stored)
	if stored != "" || !l.Custom {
		return p
	}

	// Earlier releases of raftarium saved every course's progress under the built-in course's key. Migrate this
	// course's bookmarks from there.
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

// SaveProgress records, in both p and store, that the user has reached stops[stop] in lesson. The bookmark stays if it's
// at a later stop. Reaching the last stop completes the lesson, unless taskOpen says that the user has yet to solve its
// task. moves is the number of moves played in a turn-based task, or 0.
func (l *Library) SaveProgress(store widget.Store, p *Progress, lesson string, stops []lecture.Stop, stop int, taskOpen bool, moves int) {
	finished := stop+1 == len(stops) && !taskOpen
	advance := func(saved Bookmark) Bookmark {
		furthest := max(stop, saved.place(stops))
		b := Bookmark{Step: furthest + 1, Steps: len(stops), Text: checksum(stops[furthest].Text), Done: finished}
		if finished {
			b.Moves = moves
		}
		return b.withAchievementsOf(saved)
	}

	// Opening the introduction or a puzzle doesn't change the user's place in the course.
	inCourse := l.LessonNumber(lesson) > 0
	changesLesson := inCourse && p.Last != lesson
	if !changesLesson && advance(p.Lessons[lesson]) == p.Lessons[lesson] {
		return
	}

	p.merge(l.LoadProgress(store)) // another tab may have got further
	if inCourse {
		p.Last = lesson
	}
	p.Lessons[lesson] = advance(p.Lessons[lesson])
	text, _ := json.Marshal(p) // strings, numbers and booleans can't fail
	store.Store(l.progressKey(), string(text))
}

// NextLesson returns the lesson to take next, or nil if all are done. It picks the first unfinished lesson, starting at
// the one last opened and wrapping around. The introduction takes priority until it's done or the user starts a
// numbered lesson.
func (l *Library) NextLesson(p *Progress) *scenarios.Scenario {
	if l.intro != nil && !p.Lessons[l.intro.Name].Done && !p.anyStarted(l.Lessons) {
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
