package story_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/tests/builtin"
)

// figure8 has the situation of Figure 8 of the paper, up to panel (d). S1 stores entry 2 in term 2,
// and S5 replaces it by its own of term 3.
const figure8 = `servers 5
clients 6
seed 8
latency 2ms
election 10s..20s
workload none
without leader-noop leader-stickiness pre-vote
for 40s

at 100ms  timeout s3
at 300ms  put c3 x ""
at 500ms  timeout s1
at 550ms  partition s1 s2 c1 | s3 s4 s5 c2 c3 c4 c5 c6
at 600ms  append c1 x a
at 700ms  crash s1
at 700ms  partition s1 s2 s3 s4 s5 | c1 c2 c3 c4 c6 | c5
at 750ms  timeout s5
at 753ms  cut s5 -> s2
at 753ms  cut s5 -> s3
at 753ms  cut s5 -> s4
at 800ms  partition s5 c5 | s1 s2 s3 s4 | c1 c2 c3 c4 c6
at 810ms  append c5 x b
at 900ms  crash s5
at 900ms  partition c1 c2 c3 c4 c5 | s1 s2 s3 s4 s5 c6
at 900ms  restart s1
at 900ms  cut s1 s4
at 950ms  timeout s1
at 1.1s   timeout s1
at 1.2s   partition s1 c6 | s2 s3 s4 s5 | c1 c2 c3 c4 c5
at 1.21s  append c6 x c
at 1.6s   crash s1
at 1.6s   partition c1 c2 c3 c4 c5 c6 | s1 s2 s3 s4 s5
at 1.6s   restart s5
at 1.65s  timeout s5
at 1.8s   timeout s5
at 2.1s   restart s1
at 2.1s   heal
`

func open(t testing.TB, scenario string) *cluster.Session {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(scenario), "test.txt")
	if err != nil {
		t.Fatalf("parsing the scenario %q: %v", scenario, err)
	}
	code := builtin.Code()
	s, err := cluster.Open(code, sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the scenario %q: %v", scenario, err)
	}
	return s
}

// told returns a Teller that has done its work.
func told(s *cluster.Session, subject story.Subject, until netsim.EventID) *story.Teller {
	teller := story.New(s, subject, until)
	for !teller.Work(100) {
	}
	return teller
}

// tell returns the texts and the details of a story.
func tell(t *testing.T, scenario, about string, until netsim.EventID) []string {
	t.Helper()
	subject, err := story.ParseSubject(about)
	if err != nil {
		t.Fatalf("parsing the subject %q: %v", about, err)
	}
	teller := told(open(t, scenario), subject, until)
	var lines []string
	for _, l := range teller.Lines() {
		lines = append(lines, l.String())
		if l.Detail != "" {
			lines = append(lines, "  "+l.Detail)
		}
	}
	return lines
}

func TestStoriesHaveTheExpectedLines(t *testing.T) {
	const one = "servers 1\nclients 1\nseed 3\nworkload none\nat 1s append c1 x a\n"
	const three = "servers 3\nclients 1\nlatency 2ms\nelection 10s..20s\nworkload none\nwithout pre-vote leader-stickiness\nat 100ms timeout s1\n"
	for _, c := range []struct{ name, scenario, about, want string }{
		{"an entry that a majority stores and a later leader replaces", figure8, "entry:2", `
C1 begins: append x a
C1 asks S1, leader of term 2
S1 proposes entry 2 in term 2
  S1 cannot reach a majority.
stored on S1 (1 of 5)
the copy for S3 is lost: the link is cut
the copy for S4 is lost: the link is cut
the copy for S5 is lost: the link is cut
stored on S2 (2 of 5)
S1 crashes
action: partition s1 s2 s3 s4 s5 | c1 c2 c3 c4 c6 | c5
action: cut s5 -> s2
action: cut s5 -> s3
action: cut s5 -> s4
S5 wins term 3
action: partition s5 c5 | s1 s2 s3 s4 | c1 c2 c3 c4 c6
S5 crashes
action: partition c1 c2 c3 c4 c5 | s1 s2 s3 s4 s5 c6
S1 restarts
action: cut s1 s4
S1 wins term 4
stored on S3 (3 of 5)
  A majority has the entry, but that does not commit it: it is from term 2, and S1 leads term 4.
action: partition s1 c6 | s2 s3 s4 s5 | c1 c2 c3 c4 c5
S1 crashes
action: partition c1 c2 c3 c4 c5 c6 | s1 s2 s3 s4 s5
S5 restarts
S5 wins term 5
S2 replaces it with an entry of term 3
S3 replaces it with an entry of term 3
S1 restarts
the network heals
S1 replaces it with an entry of term 3
C1 retries, and S5 proposes the operation again, as entry 3 of term 5
Raft can never commit it, because an entry of term 3 is committed at index 2
the operation is committed as entry 3 of term 5
S5 answers C1
  It took 1.519 s and 10 tries.`},
		{"an operation whose first entry is lost", figure8, "operation:c6:1", `
C6 begins: append x c
C6 asks S1, leader of term 4
S1 proposes entry 3 in term 4
  S1 cannot reach a majority. Down: S5.
stored on S1 (1 of 5)
the copy for S2 is lost: the link is cut
the copy for S3 is lost: the link is cut
the copy for S4 is lost: the link is cut
the copy for S5 is lost: the link is cut
C6 times out and tries again (6 times)
  The last of these is at 2.183 s.
C6's request to S2 is lost: the link is cut
C6's request to S3 is lost: the link is cut
S1 crashes
action: partition c1 c2 c3 c4 c5 c6 | s1 s2 s3 s4 s5
S5 restarts
C6's request to S4 is lost: the link is cut
S5 wins term 5
C6's request to S5 is lost: the link is cut
C6's request to S1 is lost: the link is cut
S1 restarts
the network heals
S1 removes it
Raft can never commit it, because an entry of term 5 is committed at index 3
S2 refuses and redirects C6 to S5
C6 asks S5, leader of term 5
S5 proposes entry 4 in term 5
entry 4 of term 5: stored on S5 (1 of 5)
entry 4 of term 5: stored on S1 (2 of 5)
entry 4 of term 5: stored on S2 (3 of 5)
entry 4 of term 5: stored on S3 (4 of 5)
entry 4 of term 5: stored on S4 (5 of 5)
entry 4 of term 5: committed when S2's reply arrives
  Entry 4 commits because it is from S5's current term, and a majority (S1, S2 and S5) has acknowledged it.
entry 4 of term 5: applied on S5: x = "bac"
S5 answers C6
  It took 0.985 s and 8 tries.
entry 4 of term 5: applied on all 5 running servers`},
		{"an election", figure8, "term:4", `
S1 times out and starts an election in term 4
S1's vote request to S4 is lost: the link is cut
S2 votes for S1
S3 votes for S1
S1's vote request to S5 is lost: the server is down
S1 wins term 4
  It has votes from itself, S2 and S3.
S1 crashes
S5 times out and starts an election in term 4
S5's vote request to S1 is lost: the server is down
S2 does not vote for S5: it has voted for S1
S3 does not vote for S5: it has voted for S1
S4 votes for S5
S5 has not won and tries again in term 5`},
		{"an entry without messages", one, "entry:2", `
C1 begins: append x a
C1 asks S1, leader of term 1
S1 proposes entry 2 in term 1
stored on S1 (1 of 1)
committed when S1's disk write completes
  Entry 2 commits because it is from S1's current term, and a majority (S1) has acknowledged it.
applied on S1: x = "a"
S1 answers C1`},
		{"a no-op", one, "entry:1", `
S1 proposes entry 1 in term 1
  It is the new leader's no-op, an empty entry. Committing it also commits any older entries in the leader's log.
stored on S1 (1 of 1)
committed when S1's disk write completes
  Entry 1 commits because it is from S1's current term, and a majority (S1) has acknowledged it.
applied on S1`},
		{"an Append that is applied only at 4 s", three + "at 1s partition s1 s2 s3 | c1\nat 1.1s append c1 x a\nat 3.9s heal\n", "entry:2", `
C1 begins: append x a
C1's request to S1 is lost: the link is cut (6 times)
  The last of these is at 3.621 s.
C1 times out and tries again (17 times)
  The last of these is at 3.957 s.
C1's request to S2 is lost: the link is cut (6 times)
  The last of these is at 3.787 s.
C1's request to S3 is lost: the link is cut (5 times)
  The last of these is at 3.454 s.
the network heals
S3 refuses and redirects C1 to S1
C1 asks S1, leader of term 1
S1 proposes entry 2 in term 1
stored on S1 (1 of 3)
stored on S2 (2 of 3)
stored on S3 (3 of 3)
committed when S2's reply arrives
  Entry 2 commits because it is from S1's current term, and a majority (S1 and S2) has acknowledged it.
applied on S1: x = "a"
S1 answers C1
  It took 2.869 s and 19 tries.
applied on all 3 running servers`},
		{"an entry that never leaves the leader", three + "at 1s disk s1 1s\nat 1s partition s1 c1 | s2 s3\nat 1.1s append c1 x a\nat 1.2s crash s1\nat 2s timeout s2\n", "entry:2:1", `
C1 begins: append x a
C1 asks S1, leader of term 1
S1 proposes entry 2 in term 1
  S1 cannot reach a majority.
the copy for S2 is lost: the link is cut
the copy for S3 is lost: the link is cut
S1 crashes
S1 loses it before it reaches the disk
S2 wins term 2
Raft can never commit it, because an entry of term 2 is committed at index 2`},
		{"a slow disk that replaces an entry", three + "at 1s partition s1 c1 | s2 s3\nat 1.1s append c1 x a\nat 1.2s timeout s2\nat 1.2s disk s1 1s\nat 1.3s heal\nat 1.5s crash s1\nat 2s restart s1\n", "entry:2:2", `
S2 proposes entry 2 in term 2
  It is the new leader's no-op, an empty entry. Committing it also commits any older entries in the leader's log.
stored on S2 (1 of 3)
the copy for S1 is lost: the link is cut
stored on S3 (2 of 3)
committed when S3's reply arrives
  Entry 2 commits because it is from S2's current term, and a majority (S2 and S3) has acknowledged it.
applied on S2
stored on S1 (3 of 3)
stored and applied on all 3 running servers`},
		{"an entry that a later leader commits", three + "at 1s append c1 x a\nat 1003ms cut s2 -> s1\nat 1003ms cut s3 -> s1\nat 1010ms crash s1\nat 1.1s disk s3 100ms\nat 1.1s timeout s2\n", "operation:c1:1", `
C1 begins: append x a
C1 asks S1, leader of term 1
S1 proposes entry 2 in term 1
stored on S1 (1 of 3)
action: cut s2 -> s1
action: cut s3 -> s1
stored on S2 (2 of 3)
stored on S3 (3 of 3)
S2's acknowledgement is lost: the link is cut
S3's acknowledgement is lost: the link is cut
S1 crashes
action: disk s3 100ms
C1 times out and tries again (2 times)
  The last of these is at 1.354 s.
S2 refuses and names no leader
S3 refuses and names no leader
C1's request to S1 is lost: the server is down
S2 wins term 2
committed when S3's reply arrives
  S2 commits entry 3 of term 2, and with it all earlier entries. Entry 3 commits because it is from S2's current term, and a majority (S2 and S3) has acknowledged it.
applied on S2
S2 finds C1's request 1 in its session table
  It sends the saved reply and adds no entry.
applied on all 2 running servers
S2 answers C1
  It took 0.358 s and 5 tries. The operation had already taken effect. This request did not apply it again.`},
		{"a read without an entry", three + "at 1s reads index\nat 1s get c1 x\n", "operation:c1:1", `
C1 begins: get x
C1 asks S1, leader of term 1
S1 answers C1: x = ""
  The read returns the value as of entry 1, by read index. It has no log entry of its own.`},
		{"a split vote", three + "at 100ms crash s3\nat 100ms timeout s2\nat 1s timeout s2\n", "term:1", `
S1 times out and starts an election in term 1
S2 times out and starts an election in term 1
S2 does not vote for S1: it has voted for itself
S1's vote request to S3 is lost: the server is down
S1 does not vote for S2: it has voted for itself
S2's vote request to S3 is lost: the server is down
S2 has not won and tries again in term 2
S1 learns of term 2 and steps down
Term 1 ends without a leader
  Too many servers are in later terms.`},
		{"an entry that does not exist", one, "entry:9", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := strings.Join(tell(t, c.scenario, c.about, 2000), "\n")
			gotLines := append(strings.Split(got, "\n"), "(the end)")
			for i, want := range append(strings.Split(strings.TrimPrefix(c.want, "\n"), "\n"), "(the end)") {
				if gotLines[i] != want {
					t.Fatalf("line %d of the story of %s:\n got %q\nwant %q\nthe whole story is\n%s", i+1, c.about, gotLines[i], want, got)
				}
			}
		})
	}
}

// A story that begins late in a run is found by copies, and has the same lines.
func TestTheStoryOfALateEntryIsComplete(t *testing.T) {
	lines := tell(t, "servers 3\nclients 2\nseed 5\nworkload append\n", "entry:2000", 1<<20)
	if len(lines) < 6 {
		t.Fatalf("the story of entry 2000 has %d lines, want at least 6: %q", len(lines), lines)
	}
	expect.Contains(t, "the first line of entry 2000's story", lines[0], " begins: ")
	expect.Contains(t, "the story of entry 2000", strings.Join(lines, "\n"), "committed when ")
}

func TestRemovedLeaderStepsDownAfterTheCommit(t *testing.T) {
	lines := tell(t, "servers 3\nworkload none\nat 10ms timeout s1\nat 1s remove s1\n", "entry:2", 150)
	expect.Contains(t, "the story of the entry that removes S1", strings.Join(lines, "\n"), "committed when S3's reply arrives\nS1 steps down\n")
}

func TestSubjectsAreReadAsTheyAreWritten(t *testing.T) {
	for _, s := range []story.Subject{{Index: 4}, {Index: 4, Term: 2}, {Client: 1, Seq: 3}, {Elected: 5}, {Violation: 2}} {
		if got, err := story.ParseSubject(s.String()); err != nil || got != s {
			t.Errorf("ParseSubject(%q) = %+v, %v; want the same subject back", s, got, err)
		}
	}
	if got, err := story.ParseSubject(" Entry:4 "); err != nil || got.Index != 4 {
		t.Errorf("ParseSubject(\" Entry:4 \") = %+v, %v; want index 4", got, err)
	}
}

func TestInvalidSubjectIsRefusedWithAnExample(t *testing.T) {
	for _, text := range []string{"", "entry", "entry:", "entry:0", "entry:x", "entry:4:0", "entry:4:2:1", "term:-1", "operation:c1", "operation:c1:0", "operation:s1:2", "leader:1", "violation:0"} {
		if got, err := story.ParseSubject(text); err == nil || !strings.Contains(err.Error(), "entry:4") {
			t.Errorf("ParseSubject(%q) = %+v, %v; want an error with the example entry:4", text, got, err)
		}
	}
}

func TestRetryAtANewLeaderIsNarratedAsADuplicate(t *testing.T) {
	const text = `servers 3
clients 1
latency 2ms
election 10s..20s
workload none
without pre-vote leader-stickiness
at 100ms  timeout s1
at 1s     append c1 x a
at 1005ms crash s1
at 1100ms timeout s2
at 1104ms disk s3 100ms
`
	got := strings.Join(tell(t, text, "operation:c1:1", 2000), "\n")
	expect.Contains(t, "the story of C1's retried append", got, "S1 proposes entry 2 in term 1", "S2 proposes entry 4 in term 2", "entry 2 of term 1: committed when S3's reply arrives",
		"entry 4 of term 2: applied on S2: x = \"a\"\n  The entry is a duplicate of entry 2 and changes nothing.")
	for _, about := range []string{"operation:c1:1", "entry:4"} {
		got := strings.Join(tell(t, text+"at 1104ms without session-table\n", about, 2000), "\n")
		expect.Contains(t, fmt.Sprintf("the story of %s without the session table", about), got, "x = \"aa\"\n  The entry is a duplicate of entry 2, but it is not skipped.")
	}
}

func TestStoriesMentionRareEvents(t *testing.T) {
	const five = "servers 5\nclients 1\nlatency 2ms\nelection 10s..20s\nworkload none\nwithout pre-vote leader-stickiness\n"
	const led = five + "at 100ms timeout s1\n"
	for _, c := range []struct{ name, scenario, about, want string }{
		{"a win after a later term began", five + "at 1ms isolate s5\nat 10ms timeout s5\nat 20ms timeout s5\nat 1s timeout s1\n", "term:1", "S1 wins term 1"},
		{"a transfer", led + "at 1s transfer s2\n", "term:2", "S2 is asked to take over and starts"},
		{"duplicated votes", five + "duplicate 100%\nat 1ms crash s4 s5\nat 1ms disk s3 50ms\nat 1s timeout s1\n", "term:1", "votes from itself, S2 and S3."},
		{"a learner", led + "at 1s demote s5\nat 2s append c1 x a\n", "operation:c1:1", "stored on S4 (4 of 4)\nstored on S5 (not a voter)"},
		{"a late overwrite", led + "at 1s partition s1 c1 | s2 s3 s4 s5\nat 1s append c1 x a\nat 1.1s timeout s2\nat 2s heal\n", "entry:2", "committed at index 2\nS1 replaces it with an entry of term 2"},
		{"Figure 8 without its rule", strings.Replace(figure8, "without ", "without current-term-commit ", 1), "entry:2", "S2 replaces it with an entry of term 3\n  The entry was committed."},
	} {
		t.Run(c.name, func(t *testing.T) {
			expect.Contains(t, "the story of "+c.about, strings.Join(tell(t, c.scenario, c.about, 3000), "\n"), c.want)
		})
	}
}

// An old leader can propose an entry at an index that is already committed. The entry is then still stored.
func TestAnExcludedEntryIsNotCalledLostBeforeItIsStored(t *testing.T) {
	const scenario = `servers 3
clients 1
election 1h..2h
workload none
without leader-stickiness pre-vote check-quorum
at 10ms  timeout s1
at 300ms partition s1 c1 | s2 s3
at 310ms timeout s2
at 600ms append c1 x a via s1
`
	var texts []string
	for _, l := range told(open(t, scenario), story.Subject{Index: 2, Term: 1}, 500).Lines() {
		texts = append(texts, l.Text)
	}
	const want = "Raft can never commit it, because an entry of term 2 is committed at index 2\n"
	_, later, found := strings.Cut(strings.Join(texts, "\n"), want)
	if !found {
		t.Fatalf("the story of the old leader's entry is %q, want the line %q and more after it", texts, strings.TrimSpace(want))
	}
	if !strings.Contains(later, "stored on S1") {
		t.Errorf(`the story of the old leader's entry is %q, want "stored on S1" after %q`, texts, strings.TrimSpace(want))
	}
}
