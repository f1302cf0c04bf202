package cluster_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestALostReplyIsAnsweredFromTheSessionTable(t *testing.T) {
	for name, c := range map[string]struct {
		header, steps string
		client        int
	}{
		"the first reply to a later request": {"", "at 1s lose reply\nat 1s fire 3 x from Y", 1},
		"the reply to a named client":        {"", "at 1s lose reply c3\nat 1s fire 3 x from Y", 3},
		"a reply that is already in flight":  {"", "at 1s fire 3 x from Y\nat 1s when value x Y lose reply", 1},
		"after a registration":               {"sessions 5\n", "at 1s lose reply\nat 1s fire 3 x from Y", 1},
	} {
		t.Run(name, func(t *testing.T) {
			s := playAndCheck(t, fmt.Sprintf("%s%sat 0s timeout s1\n%s\nat 1.1s expect c%d waits\nat 2s expect value x YZAa", staged, c.header, c.steps, c.client))
			st, l := s.Stats(), s.LostReply()
			expect.Equal(t, "lost messages", st.Lost, 1)
			expect.Equal(t, "replies from the session table", st.AnsweredFromSession, 1)
			expect.Equal(t, "suppressed duplicates", st.DuplicatesSuppressed, 0)
			expect.Equal(t, "finished Appends", st.Appends, 3)
			expect.Equal(t, "the lost reply's client", int(l.Client), c.client)
			if l.Recognized <= l.Event {
				t.Errorf("event that recognized the retry: got %v, want one after the loss in event %v", l.Recognized, l.Event)
			}
			expect.Equal(t, "event that repeated the write (0 for none)", l.Repeated, 0)
			expect.Equal(t, "the client still waits", l.Waits, false)
			expect.Equal(t, "`lose reply` is still waiting for a reply to drop", s.LosesReply(), false)
			for _, want := range []string{"S1's reply to C%d is lost", ", a follower, answers C%d from its session table"} {
				expect.Contains(t, "narration", text(s, 0), fmt.Sprintf(want, c.client))
			}
		})
	}
}

func TestALostReplyDoublesAnAppendWithoutTheSessionTable(t *testing.T) {
	s := playAndCheck(t, staged+"without session-table\nat 0s timeout s1\nat 1s lose reply\nat 1s fire 3 x from A\nat 2s expect value x ABCA")
	expect.Equal(t, "replies from the session table", s.Stats().AnsweredFromSession, 0)
	expect.Equal(t, "event that recognized the retry (0 for none)", s.LostReply().Recognized, 0)
	if len(s.Judge().Violations()) == 0 {
		t.Fatal("got no violation, want one for the repeated Append")
	}
	expect.Equal(t, "event that repeated the write, compared with the violation's", s.LostReply().Repeated, s.Judge().Violations()[0].Event)
}

func TestManyLostRepliesDoNotViolateProgress(t *testing.T) {
	s := playAndCheck(t, "workload none\nfor 60s\n"+strings.Repeat("at 1s lose reply\n", 20)+"at 1s append c1 x a\nat 59s expect not c1 waits")
	if v := s.Final(); len(v.Violations) > 0 {
		t.Errorf("got the violations %v, want none", v.Violations)
	}
	expect.Equal(t, "replies from the session table", s.Stats().AnsweredFromSession, 20)
}

func TestACloneLosesTheSameReply(t *testing.T) {
	s := openText(t, staged+"at 0s timeout s1\nat 1s fire 3")
	before := string(s.AppendState(nil))
	do(t, s, "lose reply c2", "lose reply c3")
	if before == string(s.AppendState(nil)) {
		t.Error("`lose reply` left the encoded state unchanged, want the waiting actions in it")
	}
	c := s.Clone()
	expect.Equal(t, "the original's digest, compared with the clone's", toEnd(s).Digest(), toEnd(c).Digest())
	expect.Equal(t, "messages that the clone lost", c.Stats().Lost, 2)
}

func TestACommitNamesItsMajorityAndTheEarlierEntries(t *testing.T) {
	got := text(playAndCheck(t, staged+`at 0s timeout s1
at 1s append c1 x a
at 1.1s crash all
at 1.2s restart all
at 1.2s without leader-stickiness
at 1.3s timeout s2
at 2s add s4 s5
at 3s promote s4 s5`), 0)
	expect.Contains(t, "narration", got,
		"S2 commits entry 3: it is from S2's current term, and a majority (S1 and S2) has acknowledged it. The earlier entries 1-2 commit with it",
		"majorities of the old voters (S1, S2 and S3) and the new (S1, S2 and S3) have acknowledged it",
	)
}

func TestAStoredFileWithLostRepliesKeepsItsMeaning(t *testing.T) {
	file, err := os.ReadFile("testdata/format4-lose-reply.txt")
	if err != nil {
		t.Fatalf("reading the sample: %v", err)
	}
	s := playAndCheck(t, string(file))
	expect.Equal(t, "the scenario's format version", s.Scenario().Format(), 4)
	expect.Equal(t, "replies from the session table", s.Stats().AnsweredFromSession, 2)
}

func TestACommitIsNarratedBeforeItsEffects(t *testing.T) {
	got := text(playAndCheck(t, staged+`at 0s timeout s1
at 1s lose reply
at 1s append c1 x a
at 1.05s crash all
at 1.05s without leader-noop leader-stickiness
at 1.05s restart all
at 1.05s timeout s2`), 0)
	wantInOrder(t, got, "S2 commits entry 3", "skips duplicate entry 3: C1's request 1 took effect in entry 2")
}
