package library

import (
	"encoding/json"
	"hash/crc32"
	"slices"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/scenarios"
)

// Each course has one store key, which holds a bookmark per lesson and puzzle. Several browser tabs can share the
// store, so saving first merges in their changes. Progress only grows: a bookmark never moves back, a lesson
// stays done, and a puzzle keeps its lowest move count.
//
// A lesson is a sequence of stops, where it pauses to show some text. The interface calls them steps, as in "step 3 of
// 12".

// Progress records how far the user has got in the lessons. It's stored as JSON.
type Progress struct {
	Last string `json:"last"` // name of the most recently opened numbered lesson
	// Lessons maps lesson and puzzle names to bookmarks. LoadProgress never leaves it nil.
	Lessons map[string]Bookmark `json:"lessons"`
}

// merge folds in progress that another window or tab may have saved. Positions in stored win, but the best achievements
// from either side are kept.
func (p *Progress) merge(stored Progress) {
	if stored.Last != "" {
		p.Last = stored.Last
	}
	for name, b := range stored.Lessons {
		p.Lessons[name] = b.withAchievementsOf(p.Lessons[name])
	}
}

func (p *Progress) countDone(list []scenarios.Scenario) (n int) {
	for i := range list {
		if p.Lessons[list[i].Name].Done {
			n++
		}
	}
	return n
}

// anyStarted reports whether any scenario in list has a bookmark.
func (p *Progress) anyStarted(list []scenarios.Scenario) bool {
	return slices.ContainsFunc(list, func(sc scenarios.Scenario) bool { return p.Lessons[sc.Name] != Bookmark{} })
}

// Bookmark is the furthest place that the user has reached in a lesson.
type Bookmark struct {
	Step  int `json:"step"` // 1-based
	Steps int `json:"steps"`
	// Text is a checksum of the step's text, used to find the step again if the lesson is edited.
	Text uint32 `json:"text"`
	Done bool   `json:"done,omitempty"`
	// Moves is the fewest moves in which the user has solved the scenario's turn-based task, such as a puzzle, or 0.
	Moves int `json:"moves,omitempty"`
}

// withAchievementsOf returns b, marked as done if either bookmark is, and with the lower non-zero move count.
func (b Bookmark) withAchievementsOf(earlier Bookmark) Bookmark {
	b.Done = b.Done || earlier.Done
	if earlier.Moves > 0 && (b.Moves == 0 || earlier.Moves < b.Moves) {
		b.Moves = earlier.Moves
	}
	return b
}

// Resume returns the index of the stop to resume at. It returns 0 if the lesson is done or the stop is gone.
func (b Bookmark) Resume(stops []lecture.Stop) int {
	if b.Done {
		return 0
	}
	return b.place(stops)
}

// place returns the index of the bookmarked stop, or 0 if it's gone. The lesson may have been edited since the bookmark
// was saved, so place looks the stop up by its text. If nothing matches but the number of stops is unchanged, it assumes
// that the stop was just reworded.
func (b Bookmark) place(stops []lecture.Stop) int {
	same := func(s lecture.Stop) bool { return checksum(s.Text) == b.Text }
	reworded := b.Steps == len(stops) && !slices.ContainsFunc(stops, same)
	stepExists := b.Step >= 1 && b.Step <= len(stops)
	if stepExists && (reworded || same(stops[b.Step-1])) {
		return b.Step - 1
	}
	return max(slices.IndexFunc(stops, same), 0)
}

// progressKey is the store key for the built-in course's progress.
const progressKey = "course"

// parseProgress decodes stored progress, treating invalid data as no progress.
func parseProgress(text string) Progress {
	var p Progress
	if json.Unmarshal([]byte(text), &p) != nil || p.Lessons == nil {
		return Progress{Lessons: map[string]Bookmark{}}
	}
	return p
}

func checksum(text string) uint32 { return crc32.ChecksumIEEE([]byte(text)) }
