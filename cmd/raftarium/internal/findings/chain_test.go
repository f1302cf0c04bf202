package findings

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
)

// beats returns a chain with the heartbeat timers of S1 and S2, each n times in a row, repeated for
// some rounds.
func beats(n, rounds int) []netsim.Record {
	list := []netsim.Record{{ID: 1, Kind: cluster.KindStart}}
	for r := range rounds {
		for range n {
			list = append(list, netsim.Record{
				ID: netsim.EventID(len(list) + 1), Kind: netsim.Timer, Node: netsim.NodeID(1 + r%2), Key: 1, Cause: 1,
				At: netsim.Time(0).Add(time.Duration(len(list)) * time.Second),
			})
		}
	}
	return list
}

func texts(lines []ChainLine) (list []string) {
	for _, line := range lines {
		list = append(list, line.Text)
	}
	return list
}

func TestAChainOfCausesFoldsRepeatedEventsIntoOneLine(t *testing.T) {
	got := texts(chainLines(beats(3, 2), nil))
	want := []string{
		"   0.000000s  the run starts (event 1)",
		"   1.000000s  S1's heartbeat timer runs out, 3 times until 3.000000s (events 2 to 4)",
		"   4.000000s  S2's heartbeat timer runs out, 3 times until 6.000000s (events 5 to 7)",
	}
	if !slices.Equal(got, want) {
		t.Errorf("the chain says\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func TestALongChainKeepsItsEnd(t *testing.T) {
	got := texts(chainLines(beats(2, 2*story.ChainLength), nil))
	if len(got) != story.ChainLength+1 {
		t.Fatalf("the chain has %d lines, want %d (story.ChainLength and a line about the omitted events):\n%s", len(got), story.ChainLength+1, strings.Join(got, "\n"))
	}
	expect.Contains(t, "the first line", got[0], "omitted")
	if want := "2 times until 100.000000s (events 100 to 101)"; !strings.HasSuffix(got[story.ChainLength], want) {
		t.Errorf("got the last line %q, want it to end with %q", got[story.ChainLength], want)
	}
}

// A disabled rule is named exactly at the events that it would have changed.
func TestAChainSaysWhereTheMissingRuleMattered(t *testing.T) {
	for name, c := range map[string]struct {
		sc   string
		want []string
	}{
		"the rule is off from the start": {
			"servers 2\nclients 0\nseed 6\nlatency 1ms\nfor 155ms\nwithout persistent-vote\n",
			[]string{"S2 gets from S1: vote for me in term 1? my log ends at 0, term 0 (event 6, message 3) <- without persistent-vote"},
		},
		"an action switches the rule off": {
			"servers 2\nclients 0\nseed 6\nlatency 1ms\nfor 155ms\nat 100ms without persistent-vote\n",
			[]string{"S2 gets from S1: vote for me in term 1? my log ends at 0, term 0 (event 7, message 3) <- without persistent-vote"},
		},
		"the event is outside the chain": {
			"servers 2\nclients 1\nseed 1\nlatency 1ms\nfor 3s\nwithout retry-election pre-vote\nat 0s timeout s1\nat 0s timeout s2\n",
			[]string{"'s election timer runs out (event ", " <- without retry-election"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			sc, err := script.Parse(strings.NewReader(c.sc), "")
			if err != nil {
				t.Fatalf("parsing the scenario: %v", err)
			}
			causes, _, err := CausesOf(clitest.Program().Code, sc)
			if err != nil {
				t.Fatalf("finding the violation's causes: %v", err)
			}
			at := slices.IndexFunc(texts(causes), func(line string) bool {
				return !slices.ContainsFunc(c.want, func(part string) bool { return !strings.Contains(line, part) })
			})
			if at < 0 {
				t.Errorf("want a line with all of %q in the chain of causes:\n%s", c.want, strings.Join(texts(causes), "\n"))
			}
			for _, line := range causes {
				if line.marked != strings.Contains(line.Text, " <- without ") {
					t.Errorf("the line %q has marked = %t, want %t to match its text", line.Text, line.marked, !line.marked)
				}
				if strings.Contains(line.Text, "could I win term") && line.marked {
					t.Errorf("the pre-vote %q is marked, want no mark because the rule doesn't affect it", line.Text)
				}
			}
		})
	}
}

// Every follower forgets its vote in term 1, without harm. S2 does so again in term 3, and votes twice.
const forgottenVote = `servers 4
clients 1
seed 3
latency 5ms
disk 2ms
workload none
without keep-vote-within-term
for 310ms
at 0s    without next-above-match pre-vote leader-stickiness check-quorum
at 0s    timeout s2
at 10ms  append c1 x v1
at 10ms  resend s2 -> s1
at 10ms  crash s1
at 10ms  restart s1
at 38ms  crash s2
at 40ms  restart s2
at 200ms isolate s4
at 290ms heal
at 290ms isolate s1
at 300ms timeout s4
`

// A late heartbeat makes S2 delete an entry, which S1 then applies without a majority.
func TestAMissingRulesLastEffectIsMarkedEvenAtAnotherServer(t *testing.T) {
	const run = "servers 3\nclients 3\nseed 4\nfor 6s\nfaults crash,partition,pause\nloss 5%\nduplicate 3%\nreorder 3%\nkeys 2\nwithout truncate-only-on-conflict\n"
	sc, err := script.Parse(strings.NewReader(run), "")
	if err != nil {
		t.Fatalf("parsing the scenario: %v", err)
	}
	causes, _, err := CausesOf(clitest.Program().Code, sc)
	isCause := func(l ChainLine) bool {
		return l.marked && strings.Contains(l.Text, "S2 gets from S1") && strings.Contains(l.Text, "(event 530,")
	}
	if err != nil || !slices.ContainsFunc(causes, isCause) {
		t.Errorf("want \"<- without\" on event 530, where S2 gets S1's late heartbeat; got the error %v and the causes\n%s", err, strings.Join(texts(causes), "\n"))
	}
}

func TestTheStoryAndTheChainMarkTheServerOfTheViolation(t *testing.T) {
	file := filepath.Join(t.TempDir(), "forgotten-vote.txt")
	if err := os.WriteFile(file, []byte(forgottenVote), 0o600); err != nil {
		t.Fatalf("writing the scenario: %v", err)
	}
	var out strings.Builder
	clitest.Main(t.Context(), clitest.Program(), []string{"run", file, "--explain", "--about", "violation:1"}, cli.Streams{Out: &out, Err: &out})
	const event = `S2 gets from S1: AppendEntries .* term 3 \(event .*\)`
	for _, want := range []string{
		event + `\s+With keep-vote-within-term on, this event would have had a different result`,
		event + ` <- without keep-vote-within-term(?s:.*)the chain of causes:`,
	} {
		if !regexp.MustCompile(want).MatchString(out.String()) {
			t.Errorf("want a mark where S2 forgets its vote in term 3, matching %#q, in:\n%s", want, &out)
		}
	}
}

// A user's text that looks like a mark does not count as one.
func TestUserTextThatLooksLikeAMarkIsNotMarked(t *testing.T) {
	action := script.Note{Text: "(event 9) <- without pre-vote"}
	lines := chainLines([]netsim.Record{{ID: 1, Kind: cluster.KindAction, Payload: action}}, nil)
	if len(lines) != 1 {
		t.Fatalf("got the chain %q, want one line", lines)
	}
	expect.Contains(t, "the line", lines[0].Text, action.Text)
	expect.Equal(t, "the note is marked as the effect of a missing rule", anyMarked(lines), false)
}

// A stall that lasts to the end of the run appears only in the final verdict.
func TestFinalViolationsHaveCauses(t *testing.T) {
	cfg := script.DefaultConfig()
	cfg.Latency, cfg.For = netsim.Exactly(2*time.Second), 8*time.Second
	sc := &script.Scenario{Config: cfg}
	s, err := cluster.Open(clitest.Program().Code, sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the run: %v", err)
	}
	if !s.AdvanceTo(netsim.Time(cfg.For)) {
		t.Fatalf("setup: the run stops at %v, want it to reach its end at %v", s.Now(), cfg.For)
	}
	if len(s.Final().Violations) == 0 {
		t.Fatalf("setup: got the verdict %+v, want a violation only at the end of the run", s.Final())
	}
	if causes, _, err := CausesOf(clitest.Program().Code, sc); err != nil || len(causes) == 0 {
		t.Errorf("a stall until the end of the run has the causes %q and the error %v, want at least one cause", causes, err)
	}
}
