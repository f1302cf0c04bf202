package spy

import (
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// savingNode saves at each timeout. Its Inspect panics halfway after a Propose.
type savingNode struct {
	raft.Machine
	saves    raft.SaveSeq
	isBroken bool
}

func (n *savingNode) Step(ev raft.Event, out *raft.Effects) {
	_, n.isBroken = ev.(*raft.Propose)
	if _, ok := ev.(*raft.TimerFired); ok {
		n.saves++
		out.Saves = append(out.Saves, raft.Save{Seq: n.saves})
	}
}

func (n *savingNode) Inspect(st *raft.Status) {
	if n.isBroken {
		panic("broken")
	}
	st.Log = Log(1)
}

func TestAJournalListsASavedEventOnlyIfItCoversSeveralSaves(t *testing.T) {
	journal := new(Journal)
	node := journal.wrapNode(new(savingNode))
	timeout := new(raft.TimerFired)
	for _, ev := range []raft.Event{timeout, &raft.Saved{Seq: 1}, timeout, timeout, &raft.Saved{Seq: 3}} {
		node.Step(ev, new(raft.Effects))
	}

	got := slices.DeleteFunc(journal.Turns(), func(turn Turn) bool { return !strings.HasPrefix(turn.Event, "Saved") })
	if expect.Len(t, "Saved events in the journal after one for Save 1 and one for Saves 2 and 3", got, 1) {
		expect.Equal(t, "the listed event", got[0].Event, "Saved with Seq 3")
	}
}

func TestAPanicOfInspectShowsNoChange(t *testing.T) {
	journal := new(Journal)
	journal.wrapNode(new(savingNode)).Step(Commands(Handle), new(raft.Effects))
	if len(journal.Turns()) == 0 {
		t.Fatal("after a panic of Inspect, the journal is empty, want the Propose in it")
	}
	if did := journal.Turns()[0].Did; len(did) > 0 {
		t.Errorf("after a panic of Inspect, the journal lists the changes %q, want none", did)
	}
}
