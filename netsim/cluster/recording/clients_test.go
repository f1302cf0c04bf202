package recording

import (
	"os"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/story"
)

// sample returns a file of version 2. Do not change these files.
func sample(t *testing.T, kind string) string {
	text, err := os.ReadFile("testdata/version2-" + kind + ".rec.txt")
	if err != nil {
		t.Fatalf("reading the sample recording: %v", err)
	}
	return string(text)
}

// eventsOf decodes a valid recording.
func eventsOf(t rapid.TB, text string) []tape.Event {
	t.Helper()
	data, err := unpack(text)
	if err != nil {
		t.Fatalf("unpacking the recording: %v", err)
	}
	events, err := tape.Decode(data)
	if err != nil {
		t.Fatalf("decoding the recording's events: %v", err)
	}
	return events
}

// playAll returns the sessions at the start and at the end. A clone from the middle must agree.
func playAll(t rapid.TB, text string) (start, end *cluster.Session) {
	rec, err := Read(text, "test")
	if err != nil {
		t.Fatalf("reading the recording: %v", err)
	}
	end, err = cluster.Open(rec.Code, rec.Scenario, cluster.Options{Narrate: true})
	if err != nil {
		t.Fatalf("opening the recording: %v", err)
	}
	start = end.Clone()
	end.AdvanceTo(rec.End.At / 2)
	clone := end.Clone()
	for !end.AdvanceTo(rec.End.At) || !clone.AdvanceTo(rec.End.At) {
	}
	if end.Digest() != clone.Digest() {
		t.Fatalf("a clone made halfway through playback ends with the event digest %x, want the original's %x", clone.Digest(), end.Digest())
	}
	if strings.Contains(eventLog(end), " stops: ") {
		t.Fatalf("a machine stopped during playback, want no \"stops:\" note in the event log:\n%s", eventLog(end))
	}
	return start, end
}

func eventLog(s *cluster.Session) (text string) {
	notes, _ := s.Notes(0)
	for _, n := range notes {
		text += n.Text + "\n"
	}
	return text
}

func storyOf(start, end *cluster.Session, about story.Subject) (text string) {
	teller := story.New(start.Clone(), about, end.Events())
	teller.Work(1 << 20)
	for _, l := range teller.Lines() {
		text += l.String() + ". " + l.Detail + "\n"
	}
	return text
}

func history(s *cluster.Session, key string) *check.KeyHistory {
	h := s.Judge().KeyHistory(key)
	h.Work(1 << 20)
	return h
}

func wantInOrder(t *testing.T, what, text string, parts ...string) {
	t.Helper()
	whole := text
	for i, part := range parts {
		if !strings.Contains(whole, part) {
			t.Fatalf("%s: want %q in it, got:\n%s", what, part, whole)
		}
		var found bool
		if _, text, found = strings.Cut(text, part); !found {
			t.Fatalf("%s: want %q after %q, but it only comes earlier:\n%s", what, part, parts[i-1], whole)
		}
	}
}

func TestALabRecordingShowsTheDoubledAppend(t *testing.T) {
	start, end := playAll(t, sample(t, "lab"))
	wantInOrder(t, "explanation of C1's append", storyOf(start, end, story.Subject{Client: 1, Seq: 1}),
		"C1 begins: append", "Number: 25", "proposes entry 1", "S1's reply {Done: true", "Number: 28", "proposes entry 2", "returns")
	h := history(end, "k")
	expect.Equal(t, "key k is linearizable", h.Linearizable, check.No)
	if len(h.Proof) != 2 {
		t.Fatalf("got %d operations in the counterexample, want 2: %+v", len(h.Proof), h.Proof)
	}
	expect.Equal(t, "result of the Get that sees the doubled append", h.Operation(h.Proof[1]).ResultTail, "[1][1]")
	var v cluster.View
	end.View(&v)
	expect.Len(t, "S1's keys, which a lab doesn't record", v.Servers[0].KV.Keys, 0)
	expect.Len(t, "executions, which a lab doesn't record", v.Service.Executions, 0)
}

func TestARealRecordingShowsAFailoverAndANewMember(t *testing.T) {
	start, end := playAll(t, sample(t, "real"))
	wantInOrder(t, "event log", eventLog(end), "S1 starts", "starts a pre-vote", "S1 crashes", "becomes leader", "from its session table", "S1 restarts", "S4 starts", `returned "a!bc"`, "is stopped")
	wantInOrder(t, "explanation of C1's second operation", storyOf(start, end, story.Subject{Client: 1, Seq: 2}), "proposes entry", "(2 of 3)", "committed", `x = "a"`, "answers C1")
	if strings.Contains(eventLog(end), "removes") {
		t.Errorf("the event log says that a server removes entries, want no such note for a restart:\n%s", eventLog(end))
	}
	h := history(end, "x")
	expect.Equal(t, "key x is linearizable", h.Linearizable, check.Yes)
	expect.Equal(t, "x's final value", h.ValueAfter(len(h.Order)), "a!bc")
	expect.Len(t, "operations on x", h.Calls, 6)
	expect.Len(t, "steps skipped during playback", end.Skipped(), 0)
}

func TestVersion3HasCompareAndSwap(t *testing.T) {
	text, err := os.ReadFile("testdata/version3-cas.rec.txt") // do not change this file
	if err != nil {
		t.Fatalf("reading the sample recording: %v", err)
	}
	_, end := playAll(t, string(text))
	wantInOrder(t, "event log", eventLog(end), `cas x "" a succeeded`, `returned "a!bc"`, "cas x a z failed")
	h := history(end, "x")
	expect.Equal(t, "key x is linearizable", h.Linearizable, check.Yes)
	expect.Equal(t, "x's final value", h.ValueAfter(len(h.Order)), "a!bc")
	expect.Equal(t, "operations in x's linearization", len(h.Order), 7)
	events := eventsOf(t, string(text))
	expect.Equal(t, "version after encoding again", versionOf(string(Encode(events))), "3")
}

func TestRefusedPutLeavesLinearizabilityUnknown(t *testing.T) {
	op := func(kind tape.Kind, text string, o tape.Operation) tape.Event {
		return tape.Event{Kind: kind, Server: tape.None, Text: text, Op: &o}
	}
	_, end := playAll(t, string(Encode([]tape.Event{
		{Kind: tape.Boot, N: 1},
		op(tape.Call, "", tape.Operation{Seq: 1, Method: tape.PutIf, Key: "k", Value: "v", Version: 3}),
		op(tape.Return, "ErrNoKey", tape.Operation{Seq: 1, Status: tape.NoKey}),
		op(tape.Call, "", tape.Operation{Seq: 2, Key: "k"}),
		op(tape.Return, "ErrNoKey", tape.Operation{Seq: 2, Status: tape.NoKey}),
	})))
	wantInOrder(t, "event log", eventLog(end), "put k v (if version 3: ErrNoKey)")
	h := history(end, "k")
	expect.Equal(t, "key k is linearizable", h.Linearizable, check.Unknown)
	expect.Len(t, "operations on k", h.Calls, 2)
}

func TestVersion2PlaysDespiteMissingOrRepeatedEvents(t *testing.T) {
	var samples [][]tape.Event
	for _, kind := range []string{"lab", "real"} {
		events := eventsOf(t, sample(t, kind))
		samples = append(samples, events[:min(len(events), 400)])
	}
	rapid.Check(t, func(t *rapid.T) {
		events := slices.Clone(samples[rapid.IntRange(0, 1).Draw(t, "sample")])
		for range 20 {
			place := rapid.IntRange(30, len(events)-1)
			from, to := events[place.Draw(t, "from")], &events[place.Draw(t, "to")]
			if from.Message == nil && to.Message == nil && from.Kind > tape.Deliver {
				from.At = to.At
				*to = from
			}
		}
		text := string(Encode(events))
		if _, err := Read(text, "any"); err == nil {
			start, end := playAll(t, text)
			storyOf(start, end, story.Subject{Client: 1, Seq: 1})
		}
	})
}
