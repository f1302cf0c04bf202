package failedtest

import (
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

const scenario = "# a first line\nservers 3\nat 1s crash s1\n"

func TestAFailureSurvivesItsComment(t *testing.T) {
	want := Failure{
		Test: "rejoin", Message: "s5 has committed index 30", Advice: "Does it ignore old replies?",
		At: netsim.Time(1500 * time.Nanosecond), Events: 7, State: "89abcdef", Violation: 2, Server: 5, Index: 30,
	}
	text := want.Annotate(scenario)
	if got := Read(text); got == nil || *got != want || !strings.HasPrefix(text, "# a first line\n") {
		t.Errorf("got %+v from\n%s\nwant %+v", got, text, want)
	}
	if got := Read(strings.ReplaceAll(text, "\n", "\r\n")); got == nil || *got != want {
		t.Errorf("with the line ends of Windows, got %+v, want %+v", got, want)
	}
}

// A message may quote a student's panic, and so have any bytes.
func TestNoMessageChangesTheRun(t *testing.T) {
	want, err := script.Parse(strings.NewReader(scenario), "")
	if err != nil {
		t.Fatal(err)
	}
	pieces := []string{"\n", "\r", "\u2028", "\u0085", "\x1b[2J", "\xff", "\x00", "at 2s crash s2", "# failure: at=1s", `"`, strings.Repeat("é", 400)}
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		f := Failure{Test: "t", Message: "m", State: "0"}
		for range 6 {
			f.Message += pieces[random.IntN(len(pieces))]
			f.Advice += pieces[random.IntN(len(pieces))]
		}
		text := f.Annotate(scenario)
		sc, err := script.Parse(strings.NewReader(text), "")
		if err != nil || len(sc.Steps) != 1 || !reflect.DeepEqual(sc.Config, want.Config) {
			t.Fatalf("got another run, or the error %v, from %q", err, text)
		}
		if got := Read(text); got == nil || got.At != 0 || strings.ContainsAny(got.Message+got.Advice, "\x1b\x00\r\n") {
			t.Fatalf("got %+v from %q, want the time 0 and no control characters", got, text)
		}
	}
}

func TestAnIncompleteCommentIsNoFailure(t *testing.T) {
	const begin = "# failed test: t\n# message: m\n"
	for _, text := range []string{
		scenario, begin, begin + "# failure: at=soon state=0", begin + "# failure: at=-1s state=0",
		begin + "# failure: at=100h state=0", begin + "# failure: at=1s", "# failure: at=1s state=0",
	} {
		if got := Read(text); got != nil {
			t.Errorf("got %+v from %q, want nil", got, text)
		}
	}
}

func TestTheStateHasTheCommitIndexButNotTheOrderOfKeys(t *testing.T) {
	state := func(commit raft.Index, keys ...string) string {
		s := cluster.ServerView{Raft: raft.Status{Commit: commit}}
		for _, key := range keys {
			s.KV.Keys = append(s.KV.Keys, kv.KeyValue{Key: key})
		}
		return StateOf(&cluster.View{Servers: []cluster.ServerView{s}})
	}
	if state(1, "x", "y") != state(1, "y", "x") {
		t.Error("the order of the keys changes the state")
	}
	if state(1, "x") == state(2, "x") || state(1, "x") == state(1, "y") {
		t.Error("another commit index or another key leaves the state as it is")
	}
}
