package scene

import (
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// jointView returns a cluster of nine in joint consensus: S1 and S2 leave, S7 and S8 are new
// voters, S9 is a learner, and S3 is not a member.
func jointView() *fake {
	f := newFake(9, 2, 2000*ms)
	c := raft.Config{Voters: []raft.ID{4, 5, 6, 7, 8}, Outgoing: []raft.ID{1, 2, 4, 5, 6}, Learners: []raft.ID{9}}
	entries := append(log("1:no-op 1:x=1"),
		raft.Entry{Index: 3, Term: 1, Kind: raft.EntryConfig, Data: (&raft.Config{Voters: c.Outgoing, Learners: c.Learners}).AppendTo(nil)},
		raft.Entry{Index: 4, Term: 1, Kind: raft.EntryConfig, Data: c.AppendTo(nil)})
	for i := 1; i <= 9; i++ {
		f.log(i, entries, 3)
		f.server(i).Raft.Config, f.server(i).Raft.ConfigIndex = c, 4
	}
	f.lead(1, 1, 2, 3, 4, 5, 6, 7, 8, 9)
	f.v.Config, f.v.Settled = c, false
	for id, s := range map[int]cluster.Standing{1: cluster.Leaving, 2: cluster.Leaving, 3: cluster.Outside, 9: cluster.Learner} {
		f.server(id).Standing = s
	}
	f.send("s1", "s7", 40, &raft.AppendEntries{Term: 1, PrevIndex: 3, PrevTerm: 1, Commit: 3, Entries: entries[3:]})
	return f
}

func TestMembershipRolesAreLabelled(t *testing.T) {
	f := jointView()
	p := take(&f.v, 1440, 900, options(nil, ThingServer(9)), new(Scratch))
	for id, want := range map[string]string{
		"server/1": "C-old only, leader, currentTerm 1, commitIndex 3, last index 4",
		"server/3": "not a member, follower, currentTerm 1, commitIndex 3, last index 4",
		"server/7": "C-new only, follower, currentTerm 1, commitIndex 3, last index 4",
		"server/9": "learner, follower, currentTerm 1, commitIndex 3, last index 4",
		"cell/4/3": "configuration of S1 S2 S4–S6 +S9, term 1, committed",
		"cell/4/4": "configuration of S1 S2 S4–S6 & S4–S8 +S9, term 1, not committed",
	} {
		if n := p.tree.Find(id); n == nil || n.Value != want {
			t.Errorf("%s says %+v, want %q", id, n, want)
		}
	}
	said := map[string]bool{}
	for _, x := range textsOf(&p.list) {
		said[x.text] = true
	}
	for _, want := range []string{"5 voters +1", "5&5 voters +1", "learner: no vote yet", "S1 S2 S4–S6 & S4–S8 +S9", "entry 4, not committed"} {
		if !said[want] {
			t.Errorf("nothing says %q", want)
		}
	}
}

func TestTheStageShowsJointConsensus(t *testing.T) {
	fr := jointView().staged(Options{})
	if !wrote(fr, "Joint consensus: C-old S1 S2 S4–S6, C-new S4–S8") || count(fr, "C-old only") != 2 || count(fr, "C-new only") != 2 ||
		count(fr, "learner") != 1 || count(fr, "not a member") != 1 {
		t.Errorf("texts: %q", written(fr))
	}
}
