package recording

import (
	"os"
	"reflect"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
)

// anyRun draws the events of three servers that follow no rule of Raft.
func anyRun(t *rapid.T) []tape.Event {
	n := func(low, high int) int { return rapid.IntRange(low, high).Draw(t, "n") }
	events := []tape.Event{{Kind: tape.Boot, N: 3}}
	var down, paused [3]bool
	var at time.Duration
	messages := 0
	for range n(0, 80) {
		at += time.Duration(n(0, 2)) * time.Microsecond
		e := tape.Event{Kind: tape.Kind(n(int(tape.Crash), int(tape.Print))), At: at, Server: n(0, 2)}
		switch {
		case down[e.Server]:
			e.Kind, e.N, down[e.Server] = tape.Boot, 3, false
		case e.Kind == tape.Crash:
			down[e.Server], paused[e.Server] = true, false
		case e.Kind == tape.Pause:
			if paused[e.Server] = !paused[e.Server]; paused[e.Server] {
				e.N = 1
			}
		case e.Kind == tape.Send || messages == 0:
			e.Kind, e.Message = tape.Send, &tape.Message{RPC: tape.RPC(n(0, 3)), To: n(0, 2), Request: n(tape.None, messages-1), Term: n(-2, 3)}
			if messages++; e.Message.Request == tape.None {
				e.Message.Index, e.Message.Terms = n(-2, 4), []int{n(0, 3), n(1, 3)}
			}
		case e.Kind == tape.Deliver:
			e.N = n(0, messages-1)
		case e.Kind == tape.Change:
			e.State = &tape.State{Term: n(0, 3), Vote: n(-2, 3), Role: n(-2, 2), Commit: n(-2, 6), Base: n(-2, 4), Keep: n(0, 3), Next: []int{n(-1, 9), 1, 1}, Match: []int{n(-1, 9), 0, 0}}
			for range n(0, 3) {
				e.State.Entries = append(e.State.Entries, tape.Entry{Term: n(0, 3), Command: "x"})
			}
		default:
			e.N, e.Text = n(0, 7), "x"
		}
		events = append(events, e)
	}
	return events
}

func TestAnyRunSurvivesItsFileAndPlaysWithoutAnAccusation(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		events := anyRun(t)
		text := strings.ReplaceAll(string(Encode(events)), "\n", "\r\n")
		data, _ := unpack(text)
		if got, err := tape.Decode(data); err != nil || !reflect.DeepEqual(got, events) {
			t.Fatalf("the events differ after decoding: %v", err)
		}
		rec, err := Read(text, "any")
		if err != nil {
			t.Fatal(err)
		}
		s, err := cluster.Open(rec.Code, rec.Scenario, cluster.Options{Narrate: true})
		if err != nil {
			t.Fatal(err)
		}
		s.AdvanceTo(rec.End.At / 2)
		clone := s.Clone()
		if !s.AdvanceTo(rec.End.At) || !clone.AdvanceTo(rec.End.At) || s.Digest() != clone.Digest() || len(s.Skipped()) > 0 {
			notes, _ := s.Notes(0)
			t.Fatalf("violations %v, skipped %v, notes %v", s.Judge().Violations(), s.Skipped(), notes)
		}
		terms := map[int]int{}
		for _, e := range events {
			if e.State != nil {
				terms[e.Server] = e.State.Term
			}
		}
		var v cluster.View
		s.View(&v)
		for i, term := range terms {
			if got := &v.Servers[i]; got.Failed != "" || int(got.Raft.Term) != term {
				t.Fatalf("server %d ends in term %d, want %d; %s", i, got.Raft.Term, term, got.Failed)
			}
		}
	})
}

func TestDamagedEventsAreRefusedOrInRange(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var e tape.Encoder
		var data []byte
		for _, ev := range anyRun(t) {
			data = e.Append(data, &ev)
		}
		data[rapid.IntRange(0, len(data)-1).Draw(t, "place")] = rapid.Byte().Draw(t, "byte")
		events, _ := tape.Decode(data)
		if rec, err := Read(string(Encode(events)), "damaged"); err == nil {
			if err := rec.Scenario.Check(rec.Code.Known()); err != nil {
				t.Fatal(err)
			}
		}
	})
}

func TestBadFilesNameTheirProblem(t *testing.T) {
	good := string(Encode([]tape.Event{{Kind: tape.Boot, N: 3}}))
	for text, want := range map[string]string{
		strings.Replace(good, " 1", " 2", 1): `version "2"`,
		good[:len(good)-9]:                   "damaged",
		string(Encode(nil)):                  "damaged",
	} {
		if _, err := Read(text, "bad"); !Is(text) || err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", text, err, want)
		}
	}
}

// The file comes from the first release with recordings. Do not change it.
func TestVersion1PlaysToItsFailure(t *testing.T) {
	text, err := os.ReadFile("testdata/version1.rec.txt")
	if err != nil {
		t.Fatal(err)
	}
	rec, err := Read(string(text), "old")
	if err != nil {
		t.Fatal(err)
	}
	s, err := cluster.Open(rec.Code, rec.Scenario, cluster.Options{})
	if err != nil {
		t.Fatal(err)
	}
	s.AdvanceTo(rec.End.At)
	if v := s.Judge().Violations(); len(v) != 1 || !strings.Contains(v[0].Text, "S2 leads term 2 and commits entry 1") {
		t.Errorf("the violations are %+v", v)
	}
}

func TestACrashedServerKeepsTheTermOfItsMessages(t *testing.T) {
	rec, err := Read(string(Encode([]tape.Event{
		{Kind: tape.Boot, N: 2},
		{Kind: tape.Send, Message: &tape.Message{RPC: tape.RequestVote, To: 1, Request: tape.None, Term: 3}},
		{Kind: tape.Crash},
	})), "crash")
	if err != nil {
		t.Fatal(err)
	}
	s, err := cluster.Open(rec.Code, rec.Scenario, cluster.Options{})
	if err != nil {
		t.Fatal(err)
	}
	var v cluster.View
	s.AdvanceTo(rec.End.At)
	if s.View(&v); v.Servers[0].Up || v.Servers[0].Raft.Term != 3 {
		t.Errorf("S1 is %+v", v.Servers[0])
	}
}
