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
		t.Errorf("want the scenario's \"# a first line\" to stay at the start of:\n%v", text)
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
		if err != nil {
			t.Fatalf("parsing the annotated scenario %q: %v", text, err)
		}
		if len(sc.Steps) != 1 {
			t.Fatalf("the annotated scenario %q has the steps %+v, want only the original \"crash s1\"", text, sc.Steps)
		}
		if !reflect.DeepEqual(sc.Config, want.Config) {
			t.Fatalf("the settings of the annotated scenario %q changed:\n got %+v\nwant %+v", text, sc.Config, want.Config)
		}
		got := Read(text)
		if got == nil {
			t.Fatalf("Read(%q) = nil, want the annotated failure", text)
		}
		if got.At != 0 {
			t.Fatalf("Read(%q).At = %v, want 0: a message must not set the failure's time", text, got.At)
		}
		if strings.ContainsAny(got.Message+got.Advice, "\x1b\x00\r\n") {
			t.Fatalf("got the message %q and the advice %q, want no control characters", got.Message, got.Advice)
		}
	}
}

func TestReadIgnoresAnIncompleteFailureComment(t *testing.T) {
	const begin = "# failed test: t\n# message: m\n"
	for name, text := range map[string]string{
		"no comment":         scenario,
		"no failure line":    begin,
		"an invalid time":    begin + "# failure: at=soon state=0",
		"a negative time":    begin + "# failure: at=-1s state=0",
		"too late a time":    begin + "# failure: at=100h state=0",
		"no state":           begin + "# failure: at=1s",
		"no test or message": "# failure: at=1s state=0",
	} {
		if got := Read(text); got != nil {
			t.Errorf("%s: Read(%q) = %+v, want nil", name, text, got)
		}
	}
}

func TestStateOfDependsOnTheCommitIndexAndKeysButNotOnKeyOrder(t *testing.T) {
	state := func(commit raft.Index, keys ...string) string {
		s := cluster.ServerView{Raft: raft.Status{Commit: commit}}
		for _, key := range keys {
			s.KV.Keys = append(s.KV.Keys, kv.KeyValue{Key: key})
		}
		return StateOf(&cluster.View{Servers: []cluster.ServerView{s}})
	}
	expect.Equal(t, "the digest for the keys y, x, which should equal the digest for x, y", state(1, "y", "x"), state(1, "x", "y"))
	expect.Equal(t, "the digests for the commit indexes 1 and 2 differ", state(1, "x") != state(2, "x"), true)
	expect.Equal(t, "the digests for the keys x and y differ", state(1, "x") != state(1, "y"), true)
}
