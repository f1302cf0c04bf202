package library

import (
	"encoding/json"
	"hash/crc32"
	"slices"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/lecture"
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
	if stored.Last != "" {
		p.Last = stored.Last
	}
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

// parseProgress decodes stored progress. It returns none for a damaged text.
func parseProgress(text string) Progress {
	var p Progress
	if json.Unmarshal([]byte(text), &p) != nil || p.Lessons == nil {
		return Progress{Lessons: map[string]Bookmark{}}
	}
	return p
}

func checksum(text string) uint32 { return crc32.ChecksumIEEE([]byte(text)) }
