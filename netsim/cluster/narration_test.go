package cluster_test

import (
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// told returns the narration from a note on, one note per line, and the number of the next note.
func told(s *cluster.Session, from int) (string, int) {
	notes, next := s.Notes(from)
	var b strings.Builder
	for _, n := range notes {
		fmt.Fprintf(&b, "%v %s\n", n.At, n.Text)
	}
	return b.String(), next
}

func TestNarrationDescribesEvents(t *testing.T) {
	s := open(t, config(func(c *script.Config) {
		c.Clients, c.Workload, c.Seed = 2, script.NoWorkload, 3
		c.Latency = netsim.Exactly(5 * time.Millisecond)
	}), cluster.Options{Narrate: true})
	next := 0
	hear := func(until int, want ...string) {
		t.Helper()
		pass(s, until)
		var text string
		text, next = told(s, next)
		at := 0
		for _, w := range want {
			i := strings.Index(text[at:], w)
			if i < 0 {
				t.Errorf("narration up to %d ms: want %q after the mark <HERE> in\n%s<HERE>%s", until, w, text[:at], text[at:])
				return
			}
			at += i + len(w)
		}
	}
	// With this seed, S4 times out first.
	hear(500, "S4 has not heard from a leader for 166 ms and starts a pre-vote for term 1", " would vote for S4 in term 1",
		"S4 wins its pre-vote and asks for votes in term 1",
		"S4 receives S", "'s vote in term 1", "S4 wins term 1 with votes from itself, S", " and S",
		"S4 commits entry 1: it is from S4's current term, and a majority (")
	do(t, s, "append c1 x a")
	hear(700, "C1 begins: append x a", "C1 asks S1: append x a (request 1)", "S1 is not the leader and redirects C1 to S4",
		"C1 tries again with S4: append x a (request 1, try 2)", "S4 commits entry 2: it is from S4's current term, and a majority (S1, S2 and S4) has acknowledged it",
		"C1 is done: append x a, after 2 tries")
	do(t, s, "isolate leader", "append c1 x lost", "append c2 y b")
	hear(2000, "S4 is isolated", "C1 asks S4: append x lost", "asks for votes in term 2", " wins term 2 with votes from itself, S", "C1 tries again", "C2 is done: append y b, after 4 tries",
		"S4 has not heard from a majority in the last 300 ms and steps down", "S4 did not get a majority within 216 ms and starts another pre-vote for term 2")
	do(t, s, "heal")
	hear(2500, "The network heals", "S4 removes ", " from its log and stores ", " instead")
	do(t, s, "crash s1 s2", "restart s1", "timeout s3")
	hear(3000, "S1 and S2 crash", "S1 restarts", "S3 is forced to time out", "S3 times out early", " and starts a pre-vote for term 3")
	do(t, s, "get c2 y")
	hear(3500, "C2 is done: get y returned \"b\"")
}

func TestOnlyDeliveredVotesCount(t *testing.T) {
	// S1 and S2 are enough; the votes of S4 and S5 are lost.
	s := open(t, config(func(c *script.Config) { c.Workload = script.NoWorkload }), cluster.Options{Narrate: true})
	do(t, s, "cut s4 -> s3", "cut s5 -> s3", "timeout s3")
	pass(s, 100)
	expect.Contains(t, "narration", text(s, 0), "S3 wins term 1 with votes from itself, S1 and S2\n")
}

func TestARefusedVoteSaysWhy(t *testing.T) {
	quiet := config(func(c *script.Config) {
		c.Clients, c.Workload = 1, script.NoWorkload
		c.Latency = netsim.Exactly(5 * time.Millisecond)
	})
	tell := func(t *testing.T, s *cluster.Session, want ...string) {
		t.Helper()
		text, _ := told(s, 0)
		for _, w := range want {
			expect.Contains(t, "narration", text, w+"\n")
		}
	}
	t.Run("it voted for another", func(t *testing.T) {
		s := open(t, quiet, cluster.Options{Narrate: true})
		do(t, s, "timeout s1 s2")
		pass(s, 40)
		tell(t, s, "S4 has refused to vote for S2 in term 1: it has voted for S1", "S1 has refused to vote for S2 in term 1: it has voted for itself")
	})
	t.Run("its log is more up to date", func(t *testing.T) {
		s := open(t, quiet, cluster.Options{Narrate: true})
		do(t, s, "without pre-vote leader-stickiness", "timeout s1")
		pass(s, 100)
		do(t, s, "isolate s5", "append c1 x a")
		pass(s, 140)
		do(t, s, "heal", "timeout s5")
		pass(s, 160)
		tell(t, s, "S2 has refused to vote for S5 in term 2: both logs end in term 1, but its own is longer (2 > 1)")
	})
	t.Run("it votes for another before its refusal arrives", func(t *testing.T) {
		s := open(t, quiet, cluster.Options{Narrate: true})
		do(t, s, "without pre-vote leader-stickiness", "timeout s1")
		pass(s, 100)
		do(t, s, "isolate s5", "append c1 x a")
		pass(s, 140)
		do(t, s, "heal", "latency s3 s2 7ms", "cut s3 s1", "cut s3 s4", "cut s3 s5", "timeout s5 s3")
		pass(s, 160)
		tell(t, s, "S3 receives S2's vote in term 2",
			"S2 has refused to vote for S5 in term 2: both logs end in term 1, but its own is longer (2 > 1)")
	})
	t.Run("the request is from an earlier term", func(t *testing.T) {
		s := open(t, quiet, cluster.Options{Narrate: true})
		do(t, s, "without pre-vote leader-stickiness", "latency s1 s2 100ms", "crash s3 s4 s5", "timeout s1")
		pass(s, 1)
		do(t, s, "latency s1 s2 5ms", "timeout s1")
		pass(s, 120)
		tell(t, s, "S1 receives S2's vote in term 2", "S2 has refused S1's late request of term 1: it was already in term 2")
	})
	t.Run("it would not vote", func(t *testing.T) {
		s := open(t, quiet, cluster.Options{Narrate: true})
		do(t, s, "without leader-stickiness", "timeout s1")
		pass(s, 100)
		do(t, s, "isolate s5", "append c1 x a")
		pass(s, 140)
		do(t, s, "heal", "timeout s5")
		pass(s, 160)
		tell(t, s, "S2 would not vote for S5 in term 2: both logs end in term 1, but its own is longer (2 > 1)")
	})
}

func TestMultiwayPartitionIsNarrated(t *testing.T) {
	s := open(t, config(func(c *script.Config) { c.Clients, c.Workload = 2, script.NoWorkload }), cluster.Options{Narrate: true})
	do(t, s, "partition s1 s2 | s3 s4 s5 c2 | c1", `put c1 x ""`)
	pass(s, 10)
	text, _ := told(s, 0)
	expect.Contains(t, "narration", text, "A partition cuts the network into 3 parts: S1 and S2; S3, S4, S5 and C2; C1\n", `C1 begins: put x ""`)
}

func TestARefusedAppendSaysWhy(t *testing.T) {
	for _, c := range []struct {
		reply raft.AppendEntriesReply
		want  string
	}{
		{raft.AppendEntriesReply{Term: 7, Index: 9, ConflictIndex: 4}, "refused: I have no entry 9 (try from 4), my term is 7"},
		{raft.AppendEntriesReply{Term: 7, Index: 9}, "refused the AppendEntries after 9, my term is 7"},
		{raft.AppendEntriesReply{Term: 7}, "refused: the request is from an earlier term, my term is 7"},
		{raft.AppendEntriesReply{Term: 7, Round: 3}, "refused: the request of round 3 is from an earlier term, my term is 7"},
		{raft.AppendEntriesReply{Term: 7, Index: 9, ConflictIndex: 4, ConflictTerm: 2}, "refused: my entry 9 is from term 2 (try from 4), my term is 7"},
	} {
		expect.Equal(t, fmt.Sprintf("DescribeMessage(%+v)", c.reply), cluster.DescribeMessage(&c.reply), c.want)
	}
}

// The narration gives no reason for a commit for machines that need no persistence yet.
func TestCommitsHaveNoReasonIfDurabilityIsNotJudged(t *testing.T) {
	for name, judged := range map[string][]check.Property{"all properties": nil, "without durability": {check.ElectionSafety, check.LogMatching}} {
		t.Run(name, func(t *testing.T) {
			code := ours()
			code.Judged = judged
			s, err := cluster.Open(code, &script.Scenario{Config: config(nil)}, cluster.Options{Narrate: true})
			if err != nil {
				t.Fatalf("opening the run: %v", err)
			}
			pass(s, 1000)
			text, _ := told(s, 0)
			expect.Contains(t, "narration", text, " commits entry 1")
			expect.Equal(t, `the narration explains a commit with "acknowledged"`, strings.Contains(text, "acknowledged"), judged == nil)
		})
	}
}

func TestOldNotesAreDroppedAndNumbersStay(t *testing.T) {
	s := open(t, config(nil), cluster.Options{Narrate: true})
	next, heard := 0, 0
	for at := 0; at <= 40_000; at += 100 {
		pass(s, at)
		notes, n := s.Notes(next)
		if n != next+len(notes) {
			t.Fatalf("at %d ms: Notes(%d) returns %d notes and the next number %d, want %d", at, next, len(notes), n, next+len(notes))
		}
		heard, next = heard+len(notes), n
	}
	all, n := s.Notes(0)
	if len(all) == n {
		t.Errorf("all %d notes are kept, want the old ones dropped", n)
	}
	if len(all) > 4096 {
		t.Errorf("kept notes: got %v, want at most 4096", len(all))
	}
	expect.Equal(t, "notes read during the run", heard, n)
	for i, note := range all {
		if note.Text == "" {
			t.Fatalf("note %+v: it has no text, want one", note)
		}
		if note.At > s.Now() {
			t.Fatalf("note %+v: time: got %v, want at most %v", note, note.At, s.Now())
		}
		if i > 0 && note.ID < all[i-1].ID {
			t.Fatalf("note %+v: it follows a note of the later event %d, want notes in event order", note, all[i-1].ID)
		}
	}
}

func TestCausesLeadToAViolation(t *testing.T) {
	for seed := uint64(1); seed <= 50; seed++ {
		s := open(t, config(func(c *script.Config) {
			c.Seed, c.Without, c.Faults = seed, []string{"majority-to-win"}, []script.Fault{script.FaultPartition}
		}), cluster.Options{})
		if s.AdvanceTo(ms(10_000)) {
			continue
		}
		v := s.Judge().Violations()[0]
		if v.Property != check.ElectionSafety {
			continue
		}
		t.Logf("checking seed %d", seed)
		chain := s.Causes(v.Event, 12)
		if len(chain) < 2 {
			t.Fatalf("Causes of the violation's event %d = %+v, want at least two events", v.Event, chain)
		}
		expect.Equal(t, "the chain's last event, compared with the violation's", chain[len(chain)-1].ID, v.Event)
		var words []string
		for i := range chain {
			words = append(words, cluster.Describe(&chain[i]))
			if i > 0 && chain[i].Cause != chain[i-1].ID {
				t.Errorf("%q has the cause %d, want the chain's previous event %d", words[i], chain[i].Cause, chain[i-1].ID)
			}
			if i > 0 && chain[i].At < chain[i-1].At {
				t.Errorf("%q happens at %v, want it no earlier than its cause at %v", words[i], chain[i].At, chain[i-1].At)
			}
		}
		t.Logf("%s\n%s", v.Text, strings.Join(words, "\n"))
		expect.Contains(t, "chain of causes", strings.Join(words, "\n"), "election timer runs out")
		if got := s.Causes(v.Event, 1); len(got) != 1 || got[0].ID != v.Event {
			t.Errorf("Causes with a limit of 1 = %+v, want only event %d", got, v.Event)
		}
		if got := s.Causes(0, 5); len(got) != 0 {
			t.Errorf("Causes of event 0 = %+v, want none", got)
		}
		return
	}
	t.Error("none of 50 seeds has two leaders in a term, want one without majority-to-win")
}

func TestPauseBeforeARetryIsNotDescribedAsATimeout(t *testing.T) {
	sc, err := script.Parse(strings.NewReader("servers 3\nclients 1\nelection 10s..20s\nat 0s crash s2"), "")
	if err != nil {
		t.Fatalf("parsing the scenario: %v", err)
	}
	var got []string
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{Observe: func(r *netsim.Record) {
		if r.Kind == netsim.Timer {
			got = append(got, cluster.Describe(r))
		}
	}})
	if err != nil {
		t.Fatalf("opening the scenario: %v", err)
	}
	for len(got) < 3 && s.Step() {
	}
	// S1 and S3 refuse, and S2 does not reply.
	expect.DeepEqual(t, "descriptions of the timers", got, []string{"C1's pause before a retry ends", "C1's request times out", "C1's pause before a retry ends"})
}

func TestAMessageToAServerThatIsDownIsLost(t *testing.T) {
	var down int
	s := open(t, config(nil), cluster.Options{Observe: func(r *netsim.Record) {
		if r.Why == netsim.LostDown {
			down++
			expect.Equal(t, "record kind of a message to the crashed S1", r.Kind, netsim.Lost)
			expect.Contains(t, "description of a message to the crashed S1", cluster.Describe(r), "to S1 (down): ")
		}
	}})
	pass(s, 1000)
	do(t, s, "crash s1")
	pass(s, 2000)
	if down == 0 {
		t.Error("messages sent to the crashed server: got 0, want at least 1")
	}
	expect.Equal(t, "Stats().Lost, compared with the messages to the crashed S1", s.Stats().Lost, uint64(down))
}

func TestLongValueIsShortenedAtACharacterBoundary(t *testing.T) {
	s := open(t, config(func(c *script.Config) { c.Clients, c.Workload = 1, script.NoWorkload }), cluster.Options{Narrate: true})
	pass(s, 1000)
	// Two-byte characters, at even and odd offsets.
	for _, value := range []string{strings.Repeat("ä", 40), "a" + strings.Repeat("ä", 40)} {
		do(t, s, "put c1 x "+value, "get c1 x")
		s.Advance(time.Second)
	}
	text, _ := told(s, 0)
	if !utf8.ValidString(text) {
		t.Errorf("the narration is invalid UTF-8, want each ä kept whole:\n%q", text)
	}
	if strings.Contains(text, `\x`) {
		t.Errorf("the narration has a \\x escape, want each ä kept whole:\n%s", text)
	}
	expect.Equal(t, "shortened results in the narration", strings.Count(text, `C1 is done: get x returned "...`), 2)
}
