package figures

import (
	"strings"
	"testing"

	"raftarium/cmd/internal/article"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

func TestAnArticlesStopsReportRepeatedPicturesRewindsAndChoices(t *testing.T) {
	const lesson = `"needs raftarium format 3"
servers 3
latency 1ms
election 1h..2h
workload none
future 1
at 0s     timeout s1
at 20ms   put c1 x a via s1
at 140ms  note drawn, as the first stop
at 141ms  ask "the same state" right "Yes" "So." | "No" "Why?"
at 141ms  note the same state again
at 141ms  note drawn, with a frame around entry 2
at 142ms  cut s1 s2
at 142ms  ask "drawn, with a cut" right "Yes" "So." | "No" "Why?"
at 143ms  get c1 x via s1
at 143ms  note drawn, with a request
at 143ms  ask "drawn, because the last picture is folded" right "Yes" "So." | "No" "Why?"
future 2 from 1 at 142ms
at 142ms  note drawn, in another future
`
	sc, err := script.Parse(strings.NewReader(lesson), "lesson.txt")
	if err != nil {
		t.Fatalf("parsing the lesson: %v", err)
	}
	listed, err := Article(t.Context(), builtin.Code(), sc, nil)
	stops := listed.Stops
	if err != nil || len(stops) != 8 {
		t.Fatalf("got %d stops and the error %v, want 8 stops", len(stops), err)
	}
	for i, stop := range stops {
		if got, want := !stop.Repeats, strings.HasPrefix(stop.Text, "drawn"); got != want {
			t.Errorf("the stop %q gets a picture of its own: got %t, want %t", stop.Text, got, want)
		}
		if want := i == len(stops)-1; stop.Rewinds != want {
			t.Errorf("the stop %q goes back in time: got %t, want %t (only the stop in future 2 does)", stop.Text, stop.Rewinds, want)
		}
	}
	if got, want := stops[1].Choices[0], (article.Choice{Text: "Yes", Reply: "So.", Right: true}); got != want {
		t.Errorf("the first question's first choice is %+v, want %+v", got, want)
	}
}
