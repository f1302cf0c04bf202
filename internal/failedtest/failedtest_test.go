package failedtest

import (
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

const scenario = "# a first line\nservers 3\nat 1s crash s1\n"

func TestAnnotateAndReadRoundTrip(t *testing.T) {
	want := Failure{
		Test: "rejoin", Message: "s5 has committed index 30", Advice: "Does it ignore old replies?",
		At: netsim.Time(1500 * time.Nanosecond), Events: 7, State: "89abcdef", Violation: 2, Server: 5, Index: 30,
	}
	text := want.Annotate(scenario)
	expect.DeepEqual(t, "the failure that is read back", Read(text), &want)
	expect.DeepEqual(t, "the failure that is read back with CRLF", Read(strings.ReplaceAll(text, "\n", "\r\n")), &want)
	if !strings.HasPrefix(text, "# a first line\n") {
		t.Errorf("want the scenario's first line at the start of:\n%v", text)
	}
}

// A message may quote a student's panic, and so have any bytes.
func TestAFailureMessageCannotAlterItsScenario(t *testing.T) {
	want, err := script.Parse(strings.NewReader(scenario), "")
	if err != nil {
		t.Fatalf("parsing the scenario without a failure: %v", err)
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
		if err != nil || len(sc.Steps) != 1 {
			t.Fatalf("%q parses to %+v (error %v), want one step", text, sc, err)
		}
		if !reflect.DeepEqual(sc.Config, want.Config) {
			t.Fatalf("%q has the settings %+v, want %+v", text, sc.Config, want.Config)
		}
		got := Read(text)
		if got == nil || got.At != 0 {
			t.Fatalf("Read(%q) = %+v, want a failure at time 0", text, got)
		}
		if strings.ContainsAny(got.Message+got.Advice, "\x1b\x00\r\n") {
			t.Fatalf("got the message %q and the advice %q, want no control characters", got.Message, got.Advice)
		}
	}
}

func TestReadIgnoresAnIncompleteFailureComment(t *testing.T) {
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

func TestStateOfDependsOnTheCommitIndexButNotOnKeyOrder(t *testing.T) {
	state := func(commit raft.Index, keys ...string) string {
		s := cluster.ServerView{Raft: raft.Status{Commit: commit}}
		for _, key := range keys {
			s.KV.Keys = append(s.KV.Keys, kv.KeyValue{Key: key})
		}
		return StateOf(&cluster.View{Servers: []cluster.ServerView{s}})
	}
	expect.Equal(t, "the state with its keys reordered", state(1, "y", "x"), state(1, "x", "y"))
	expect.Equal(t, "another commit index changes the state", state(1, "x") != state(2, "x"), true)
	expect.Equal(t, "another key changes the state", state(1, "x") != state(1, "y"), true)
}
