package recording

import (
	"flag"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
)

// TestMain makes the default tests draw few inputs. The flag -rapid.checks overrides this.
func TestMain(m *testing.M) {
	if err := flag.Set("rapid.checks", strconv.Itoa(slow.Count(20, 100))); err != nil {
		panic(err)
	}
	m.Run()
}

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

func TestAnyRunRoundTripsAndPlaysWithoutViolations(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		events := anyRun(t)
		text := strings.ReplaceAll(string(Encode(events)), "\n", "\r\n")
		decoded := eventsOf(t, text)
		if len(decoded) != len(events) {
			t.Fatalf("decoded %d events, want the %d encoded ones", len(decoded), len(events))
		}
		for i, want := range events {
			if got := decoded[i]; !reflect.DeepEqual(got, want) {
				t.Fatalf("event %d after a round trip:\n got %+v, message %+v, state %+v\nwant %+v, message %+v, state %+v",
					i, got, got.Message, got.State, want, want.Message, want.State)
			}
		}
		rec, err := Read(text, "any")
		if err != nil {
			t.Fatalf("reading the encoded events: %v", err)
		}
		s, err := cluster.Open(rec.Code, rec.Scenario, cluster.Options{Narrate: true})
		if err != nil {
			t.Fatalf("opening the recording: %v", err)
		}
		s.AdvanceTo(rec.End.At / 2)
		clone := s.Clone()
		if !s.AdvanceTo(rec.End.At) {
			t.Fatalf("playback stopped at the violations %v, want none; the notes are\n%s", s.Judge().Violations(), eventLog(s))
		}
		if !clone.AdvanceTo(rec.End.At) {
			t.Fatalf("a clone made halfway stopped at the violations %v, want none", clone.Judge().Violations())
		}
		expect.Equal(t, "final event digest of a clone made halfway, compared with the original's", clone.Digest(), s.Digest())
		if skipped := s.Skipped(); len(skipped) > 0 {
			t.Fatalf("playback skipped the steps %v, want none", skipped)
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
			got := &v.Servers[i]
			if got.Failed != "" {
				t.Fatalf("%v failed with %q, want no failure", got.ID, got.Failed)
			}
			if int(got.Raft.Term) != term {
				t.Fatalf("%v ends in term %d, want its last recorded term, %d", got.ID, got.Raft.Term, term)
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
				t.Fatalf("Read accepted a damaged recording whose scenario is invalid: %v", err)
			}
		}
	})
}

func TestBadFilesNameTheirProblem(t *testing.T) {
	good := string(Encode([]tape.Event{{Kind: tape.Boot, N: 3}}))
	repeated := func(e tape.Event, times int) string {
		return string(Encode(append([]tape.Event{{Kind: tape.Boot, N: 3}}, slices.Repeat([]tape.Event{e}, times)...)))
	}
	prints := repeated(tape.Event{Kind: tape.Print, Text: strings.Repeat("x", 1<<16)}, 5000)
	evidence := repeated(tape.Event{Kind: tape.Evidence}, maxAnnotations+1)
	for name, c := range map[string]struct{ text, want string }{
		"too much printed text": {prints, "too large"},
		"too many annotations":  {evidence, "too large"},
		"newer version":         {strings.Replace(good, " 1", " 4", 1), `version "4"`},
		"truncated":             {good[:len(good)-9], "damaged"},
		"no events":             {string(Encode(nil)), "damaged"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := Read(c.text, "bad")
			expect.Equal(t, "Is recognizes the file as a recording", Is(c.text), true)
			if err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("Read gives the error %v, want one containing %q", err, c.want)
			}
		})
	}
}

// The file comes from the first release with recordings. Do not change it.
func TestVersion1PlaysToItsFailure(t *testing.T) {
	text, err := os.ReadFile("testdata/version1.rec.txt")
	if err != nil {
		t.Fatalf("reading the sample recording: %v", err)
	}
	rec, err := Read(string(text), "old")
	if err != nil {
		t.Fatalf("reading version1.rec.txt: %v", err)
	}
	s, err := cluster.Open(rec.Code, rec.Scenario, cluster.Options{})
	if err != nil {
		t.Fatalf("opening version1.rec.txt: %v", err)
	}
	s.AdvanceTo(rec.End.At)
	v := s.Judge().Violations()
	if len(v) != 1 {
		t.Fatalf("got %d violations, want 1: %+v", len(v), v)
	}
	expect.Contains(t, "the violation", v[0].Text, "S2 leads term 2 and commits entry 1")
	if got := s.Digest(); got != 0xa3924c023a12a61e {
		t.Errorf("playback has the event digest %#x, want 0xa3924c023a12a61e, on which existing links to its moments depend", got)
	}
}

// played returns the view at the end of a recording of two servers.
func played(t *testing.T, events ...tape.Event) *cluster.View {
	t.Helper()
	rec, err := Read(string(Encode(append([]tape.Event{{Kind: tape.Boot, N: 2}}, events...))), "test")
	if err != nil {
		t.Fatalf("reading the encoded events: %v", err)
	}
	s, err := cluster.Open(rec.Code, rec.Scenario, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the recording: %v", err)
	}
	var v cluster.View
	s.AdvanceTo(rec.End.At)
	s.View(&v)
	return &v
}

func voteRequest(term int, site string) tape.Event {
	return tape.Event{Kind: tape.Send, Site: site, Message: &tape.Message{RPC: tape.RequestVote, To: 1, Request: tape.None, Term: term}}
}

func TestACrashedServerKeepsTheTermOfItsMessages(t *testing.T) {
	s := played(t, voteRequest(3, ""), tape.Event{Kind: tape.Crash}).Servers[0]
	expect.Equal(t, "S1 is up after its crash", s.Up, false)
	expect.Equal(t, "S1's term after a vote request in term 3 and a crash", s.Raft.Term, 3)
}

func TestADuplicateIsMarkedAndLeavesItsSenderAlone(t *testing.T) {
	v := played(t, voteRequest(1, ""), voteRequest(3, tape.Copy), tape.Event{Kind: tape.Crash}, voteRequest(1, tape.Copy))
	m := v.InFlight
	if len(m) != 2 {
		t.Fatalf("got %d messages in flight, want 2, the original and the duplicate from before the crash: %+v", len(m), m)
	}
	expect.Equal(t, "the original message is marked as a copy", m[0].Copy, false)
	expect.Equal(t, "the duplicated message is marked as a copy", m[1].Copy, true)
	expect.Equal(t, "S1's term after a duplicate from term 3", v.Servers[0].Raft.Term, 1)
}

func TestACompactionMayPrecedeItsApplies(t *testing.T) {
	v := played(t,
		tape.Event{Kind: tape.Change, State: &tape.State{Term: 1, Entries: []tape.Entry{{Term: 1, Command: "a"}, {Term: 1, Command: "b"}, {Term: 1, Command: "a"}}}},
		tape.Event{Kind: tape.Change, At: time.Second, State: &tape.State{Term: 1, Base: 1, Keep: 2, Commit: 2}},
		tape.Event{Kind: tape.Apply, At: time.Second, N: 1, Text: "a"},
		tape.Event{Kind: tape.Apply, At: time.Second, N: 2, Text: "b"},
	)
	st := v.Servers[0].Raft
	expect.Equal(t, "S1's commit index after compacting entry 1", st.Commit, 2)
	expect.Equal(t, "S1's applied index after compacting entry 1 and then applying 1 and 2", st.Applied, 2)
	expect.Equal(t, "committed term at index 2", v.Ledger.CommittedTerm(2), 1)
}

func TestMessagesNeedNoAllocationsOfTheirOwn(t *testing.T) {
	const messages = 5000
	events := []tape.Event{{Kind: tape.Boot, N: 2}}
	for i := range messages {
		events = append(events, voteRequest(1, ""), tape.Event{Kind: tape.Deliver, Server: 1, N: i})
	}
	text := string(Encode(events))
	if n := testing.AllocsPerRun(1, func() {
		if _, err := Read(text, "long"); err != nil {
			t.Errorf("reading the encoded events: %v", err)
		}
	}); n > messages/10 {
		t.Errorf("reading %d messages took %v allocations, want at most %d", messages, n, messages/10)
	}
}

// FuzzTape plays every tape that Read accepts.
func FuzzTape(f *testing.F) {
	for seed := range 10 {
		data, err := unpack(string(Encode(rapid.Custom(anyRun).Example(seed))))
		if err != nil {
			f.Fatalf("unpacking the recording of seed %d: %v", seed, err)
		}
		f.Add(data)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		rec, err := build(data, script.Source{})
		if err != nil {
			return
		}
		r, err := travel.Open(rec.Code, rec.Scenario, travel.Options{Recording: rec.End})
		if err != nil {
			t.Fatalf("opening a recording that build accepted: %v", err)
		}
		r.SeekMoment(rec.End)
		var v cluster.View
		done := r.Work(len(data) * tape.MaxServers)
		r.Session().View(&v)
		for _, s := range v.Servers {
			if !done {
				t.Fatalf("playback didn't finish within %d events", len(data)*tape.MaxServers)
			}
			if s.Failed != "" {
				t.Fatalf("%v failed with %q, want no failure", s.ID, s.Failed)
			}
			if s.Durable != s.Raft.Last() {
				t.Fatalf("%v has %d entries on disk, want all %d", s.ID, s.Durable, s.Raft.Last())
			}
		}
	})
}
