package catchup

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// follower feeds a tracker with events in words, such as "refuse 7" or "chunk 5 100".
type follower struct {
	Tracker
	term raft.Term
}

func (f *follower) observe(event string) Step {
	var verb string
	var index raft.Index
	var bytes uint64
	fmt.Sscan(event, &verb, &index, &bytes)
	switch verb {
	case "term":
		f.term = raft.Term(index)
		return f.Enter(f.term)
	case "probe":
		return f.Probe(&raft.AppendEntries{Term: f.term, PrevIndex: index})
	case "refuse", "ack":
		return f.Reply(&raft.AppendEntriesReply{Term: f.term, Success: verb == "ack", Index: index})
	case "chunk":
		return f.ChunkReply(&raft.InstallSnapshotReply{Term: f.term, LastIndex: index, Have: bytes})
	case "store":
		return f.Store(index)
	case "start":
		f.term = raft.Term(index)
		f.Start(f.term)
	case "fault":
		f.Fault()
	default:
		panic("unknown event " + event)
	}
	return Step{}
}

// marked returns a list of events after "term 1", with a star behind each one whose step is selected.
func marked(events string, selects func(Step) bool) string {
	var f follower
	f.observe("term 1")
	list := strings.Split(strings.ReplaceAll(events, "*", ""), ", ")
	for i, event := range list {
		if selects(f.observe(event)) {
			list[i] += "*"
		}
	}
	return strings.Join(list, ", ")
}

const legend = `"probe N" is an AppendEntries after index N, "ack N" and "refuse N" are replies for index N,
"store N" saves the log up to N, "chunk N B" confirms B bytes of snapshot N, and "start T" is a restart in term T`

func isStep(s Step) bool { return s.Kind != None }

func TestOnlyNewProgressCountsAsACatchUpStep(t *testing.T) {
	for name, want := range map[string]string{
		"the leader goes back":          "refuse 9*, refuse 8*, refuse 8, refuse 9, refuse 8, refuse 7*",
		"going back without replies":    "probe 9, probe 8*, probe 9, probe 8, term 2*, probe 9, probe 8*",
		"an old term is refused":        "refuse 9*, refuse 0, refuse 8*",
		"replies of an old term":        "term 3*, term 2, refuse 9, ack 5, chunk 5 10",
		"entries the follower has":      "refuse 90*, ack 16*, ack 32*, ack 32",
		"a stale tail":                  "store 200*, store 5, ack 5*, store 6, ack 6*",
		"a second repair":               "refuse 5*, store 5*, refuse 9*, ack 5*, refuse 9*, fault, refuse 9*",
		"a heartbeat after a fault":     "ack 9*, fault, ack 9, ack 0, ack 9",
		"entries are sent again":        "ack 9*, ack 2, ack 3*, ack 4*, ack 2, ack 3, ack 4, ack 5*",
		"a late acknowledgement":        "ack 9*, ack 8, ack 1, ack 2*",
		"a snapshot":                    "chunk 5 0, chunk 5 10*, chunk 5 20*, chunk 5 10, chunk 6 10*, chunk 5 30",
		"a snapshot after a crash":      "chunk 5 20*, start 1, chunk 5 10*",
		"a crash that loses a new term": "ack 9*, term 7*, start 1, ack 5*",
	} {
		if got := marked(want, isStep); got != want {
			t.Errorf("%s: events, with a star on each step of progress:\n got %q\nwant %q\n%s", name, got, want, legend)
		}
	}
}

func TestOnlyAStepTowardsTheGoalRestartsAWait(t *testing.T) {
	for name, c := range map[string]struct {
		graded bool
		want   string
	}{
		"steps up to the goal":        {false, "term 2, refuse 20*, refuse 19*, chunk 5 10*, store 9*, ack 9*, store 10*, ack 10"},
		"steps beyond the goal":       {false, "ack 10, store 11, ack 11, refuse 13, refuse 12, chunk 20 10, ack 2, ack 3"},
		"entries are sent again":      {false, "ack 10, ack 2, ack 3*"},
		"entries again after a fault": {false, "ack 50, fault, ack 2, ack 3*"}, // the leader may not have got the first one
		"acknowledgements and writes": {true, "term 2, refuse 20, refuse 19*, store 9, ack 9*, ack 30*, ack 31, ack 2, ack 3"},
		"a repair beyond the goal":    {true, "ack 30*, refuse 40, refuse 39*, chunk 50 10*, probe 9, probe 8"},
	} {
		wait := Wait{Goal: 10, Graded: c.graded}
		if got := marked(c.want, wait.Counts); got != c.want {
			t.Errorf("%s: events, with a star on each that restarts a wait for index 10 (graded=%v):\n got %q\nwant %q\n%s", name, c.graded, got, c.want, legend)
		}
	}

	expect.Equal(t, "Apply(9, 20) restarts an ungraded wait for index 10", Wait{Goal: 10}.Counts(Apply(9, 20)), false)
	expect.Equal(t, "Apply(9, 20) restarts a graded wait for index 10", Wait{Goal: 10, Graded: true}.Counts(Apply(9, 20)), true)
}

func TestRepeatedEventsStopCountingAsSteps(t *testing.T) {
	for seed := range uint64(1000) {
		random := rand.New(rand.NewPCG(seed, 0))
		circle := make([]string, 1+random.IntN(12))
		for i := range circle {
			verb := []string{"probe", "refuse", "ack", "ack", "store", "chunk"}[random.IntN(6)]
			circle[i] = fmt.Sprint(verb, " ", random.IntN(10), " ", random.IntN(10))
		}

		// The first round finds the highest indices, the second the lowest, and the third the way up from there.
		f := follower{term: 1}
		for _, event := range slices.Repeat(circle, 3) {
			f.observe(event)
		}
		for _, event := range circle {
			if step := f.observe(event); isStep(step) {
				t.Fatalf("seed %d: %q still counts as progress (%+v) in the fourth round of %q, want no step\n%s", seed, event, step, circle, legend)
			}
		}
	}
}
