package liveness

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/raft"
)

// hastyRaft answers Done to a request for some number of voters as soon as it has appended the change.
type hastyRaft struct {
	raft.Machine
	voters int
	lied   *bool // set at such an answer
}

func (n hastyRaft) Step(ev raft.Event, out *raft.Effects) {
	n.Machine.Step(ev, out)
	change, ok := ev.(*raft.ChangeMembership)
	if !ok || len(change.Voters) != n.voters {
		return
	}
	for i := range out.Answers {
		if a := &out.Answers[i]; a.Handle == change.Handle && a.Outcome == raft.Accepted {
			a.Outcome = raft.Done
			*n.lied = true
		}
	}
}

// A promotion after a demotion asks for a configuration that was committed before. That must not excuse an early Done,
// whether the old configuration is in the log or in a snapshot.
func TestDoneForAnEarlierConfigurationNeedsANewCommit(t *testing.T) {
	runs := slow.Count(12, 60)
	lies := 0
	for seed := range uint64(runs) {
		random := rand.New(rand.NewPCG(seed, 2))
		servers := pick(random, 3, 4, 5)
		text := fmt.Sprintf("servers %d\nclients 2\nseed %d\nfor 3s\n%sat 0s timeout s1\nat 0.3s demote s3\n%sat 2.001s promote s3 force\n",
			servers, seed+1, pick(random, "", "snapshot 300\n"), pick(random, "", "at 2s isolate s1\n"))

		correct := reference()
		correct.Features = []raft.Feature{raft.NeedsSnapshots, raft.NeedsMembership}
		if v := play(t, correct, parse(t, text)).Final(); !v.OK() {
			t.Errorf("got %s, want no violation by the reference Raft in\n%s", summary(v), text)
		}

		lied := false
		hasty := wrapNode(func(m raft.Machine) raft.Machine { return hastyRaft{m, servers, &lied} })(correct)
		got := play(t, hasty, parse(t, text)).Final().Violations
		if !lied { // the isolated leader refuses the promotion if the learner happens to be behind
			continue
		}
		lies++
		if len(got) == 0 {
			t.Errorf("a Raft that answers Done before the promotion commits gets no violation, want one in\n%s", text)
		} else if want := "reported a membership change as done"; !strings.Contains(got[0].Text, want) {
			t.Errorf("a Raft that answers Done before the promotion commits gets the violation %q, want %q in it; scenario:\n%s", got[0].Text, want, text)
		}
	}
	if lies < runs*3/4 {
		t.Errorf("the faulty Raft answered Done too early in %d of %d runs, want it in at least three quarters", lies, runs)
	}
}
