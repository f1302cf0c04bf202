package library

import (
	"cmp"
	"encoding/json"
	"hash/crc32"
	"slices"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/lecture"
	"raftarium/viz/internal/widget"
)

// The store keeps a bookmark for each lesson and puzzle, under one key for each course. Several browser
// tabs may share the store, so a save first merges what the others have stored. The place in a lesson may
// move back, but achievements never do: a lesson stays done, and a puzzle keeps its fewest moves.
//
// A lesson is a list of stops, at which it pauses and shows a text. The user sees them as "step 3 of 12".

// Progress is the user's way through the lessons. The store has it as JSON.
type Progress struct {
	Last string `json:"last"` // the name of the last numbered lesson that was open
	// Lessons has the bookmarks of lessons and of puzzles, by the name of their scenario. LoadProgress never leaves
	// it nil.
	Lessons map[string]Bookmark `json:"lessons"`
}

// merge adds the bookmarks that another window or tab may have stored. The stored place replaces that of p, but the
// better achievements of the two stay.
func (p *Progress) merge(stored Progress) {
	for name, b := range stored.Lessons {
		p.Lessons[name] = b.withAchievementsOf(p.Lessons[name])
	}
}

// done counts the finished scenarios of a list.
func (p *Progress) done(list []scenarios.Scenario) (n int) {
	for i := range list {
		if p.Lessons[list[i].Name].Done {
			n++
		}
	}
	return n
}

// begun reports whether some scenario of a list has a bookmark.
func (p *Progress) begun(list []scenarios.Scenario) bool {
	return slices.ContainsFunc(list, func(sc scenarios.Scenario) bool { return p.Lessons[sc.Name] != Bookmark{} })
}

// Bookmark is the user's place in a lesson.
type Bookmark struct {
	Step  int `json:"step"` // from 1
	Steps int `json:"steps"`
	// Text is the checksum of the step's text. It finds the step after the lesson was edited.
	Text uint32 `json:"text"`
	Done bool   `json:"done,omitempty"`
	// Moves is the fewest moves with which the user has solved its task in turns, or 0. Such a task is played move by
	// move, as a puzzle is.
	Moves int `json:"moves,omitempty"`
}

func (b Bookmark) withAchievementsOf(earlier Bookmark) Bookmark {
	b.Done = b.Done || earlier.Done
	if earlier.Moves > 0 && (b.Moves == 0 || earlier.Moves < b.Moves) {
		b.Moves = earlier.Moves
	}
	return b
}

// Resume returns the index of the stop at which a lesson continues. The author may have edited the lesson
// since the bookmark was saved, so Resume looks for the stop by its text. If no stop has that text but
// their number is the same, the stop was only reworded, and keeps its position. A lesson that is done, or
// that no longer has the stop, starts again at 0.
func (b Bookmark) Resume(stops []lecture.Stop) int {
	same := func(s lecture.Stop) bool { return checksum(s.Text) == b.Text }
	reworded := b.Steps == len(stops) && !slices.ContainsFunc(stops, same)
	stepExists := b.Step >= 1 && b.Step <= len(stops)
	switch {
	case b.Done:
		return 0
	case stepExists && (reworded || same(stops[b.Step-1])):
		return b.Step - 1
	}
	return max(slices.IndexFunc(stops, same), 0)
}

// progressKey is the key in the store for the progress in the built-in course.
const progressKey = "course"

// progressKey returns the key in the store for the progress in the library's course.
func (l *Library) progressKey() string {
	if !l.Custom {
		return progressKey
	}
	return progressKey + ":" + cmp.Or(l.course, l.All[0].Name+":"+l.All[0].Heading())
}

// parseProgress decodes stored progress. It returns none for a damaged text.
func parseProgress(text string) Progress {
	var p Progress
	if json.Unmarshal([]byte(text), &p) != nil || p.Lessons == nil {
		return Progress{Lessons: map[string]Bookmark{}}
	}
	return p
}

func checksum(text string) uint32 { return crc32.ChecksumIEEE([]byte(text)) }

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

	last := lesson
	if l.LessonNumber(lesson) == 0 { // the introduction or a puzzle keeps the user's place in the course
		last = p.Last
	}
	if p.Last == last && p.Lessons[lesson] == b {
		return
	}

	// Another tab may have stored further progress. Merge it before b goes in, because merge would replace the new
	// place with the stored one.
	p.merge(l.LoadProgress(store))
	b = b.withAchievementsOf(p.Lessons[lesson])
	p.Last = last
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
