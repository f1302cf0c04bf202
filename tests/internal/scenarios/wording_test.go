package scenarios

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	shipped "raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster/script"
)

// courseStops returns the stops of each lesson.
func courseStops(t *testing.T) (lessons [][]lecture.Stop) {
	t.Helper()
	for _, file := range shipped.Library()[1:][:len(course)] {
		sc, err := script.Parse(strings.NewReader(file.Text), file.File())
		if err != nil {
			t.Fatalf("parsing %s: %v", file.Name, err)
		}
		stops, err := lecture.Stops(code, sc)
		if err != nil {
			t.Fatalf("finding the stops of %s: %v", file.Name, err)
		}
		lessons = append(lessons, stops)
	}
	return lessons
}

// Addresses and stored progress name a stop by its number.
func TestPublishedStopsKeepTheirNumbers(t *testing.T) {
	lessons := courseStops(t)
	for i, want := range []string{ // n: note, ?: question, !: task
		"nnnnn?n?nn!", "nnn?n?nn!", "n?nn?nn!", "nn?n?nnn!", "nn?nnn?n!", "nnn?nn?nn!", "n?nnnn?n!", "nn?n?nn!", "nnn?nnnn!", "nn?nn?nn!",
	} {
		got := ""
		for _, stop := range lessons[i] {
			switch {
			case stop.Ask != nil:
				got += "?"
			case stop.Task:
				got += "!"
			default:
				got += "n"
			}
		}
		if got != want {
			t.Errorf("lesson %d has the stops %s, want %s (n: note, ?: question, !: task); links and stored progress rely on their numbers", i+1, got, want)
		}
	}
}

func TestLessonNotesUseThePapersTerms(t *testing.T) {
	stops := slices.Concat(courseStops(t)...)
	for _, name := range []string{
		"AppendEntries", "RequestVote", "InstallSnapshot", "nextIndex", "matchIndex", "Log Matching", "Leader Completeness",
		"state machine", "snapshot", "pre-vote", "election timeout",
	} {
		if !slices.ContainsFunc(stops, func(s lecture.Stop) bool { return s.Ask == nil && strings.Contains(s.Text, name) }) {
			t.Errorf("no note of the lessons mentions %q, want at least one", name)
		}
	}
}

func TestTheFormOfAChoiceDoesNotRevealTheAnswer(t *testing.T) {
	questions, wins := 0, map[string]int{} // by the strategy of a student who only guesses
	for _, stop := range slices.Concat(courseStops(t)...) {
		if stop.Ask == nil {
			continue
		}
		questions++
		right, wrong, openings := 0, []int{}, map[string]int{}
		for i, c := range stop.Ask.Choices {
			openings[strings.Fields(c.Text)[0]]++
			if c.Right {
				right = len(c.Text)
				wins[fmt.Sprint("choice ", i+1)]++
			} else {
				wrong = append(wrong, len(c.Text))
			}
			if c.Text == "Yes" || c.Text == "No" {
				t.Errorf("%q has the bare choice %s, want a reason with it", stop.Text, c.Text)
			}
		}
		if openings["Yes,"] != openings["No,"] {
			t.Errorf("%q has %d choices with Yes and %d with No, want equal numbers so that no choice stands out", stop.Text, openings["Yes,"], openings["No,"])
		}
		if right < slices.Min(wrong) {
			wins["the shortest choice"]++
		}
		if right > slices.Max(wrong) {
			wins["the longest choice"]++
		}
	}
	for strategy, n := range wins {
		if n*5 > questions*2 {
			t.Errorf("always guessing %s is right in %d of %d questions, want at most two fifths", strategy, n, questions)
		}
	}
}
