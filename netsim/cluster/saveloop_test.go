package cluster_test

import (
	"strings"
	"testing"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

func TestOnlyEndlessSavesAtOneInstantStopANode(t *testing.T) {
	const maxSaves = 3000
	noEntry := func(raft.SaveSeq) raft.Index { return 0 }
	for _, c := range []struct {
		name             string
		disk             time.Duration
		atStart, atSaved int                           // the number of Saves
		index            func(raft.SaveSeq) raft.Index // of the entry in a Save, or 0 for none
		stopped          bool
	}{
		{"the same state", 0, 1, 1, noEntry, true},
		{"two for each", 0, 1, 2, noEntry, true},
		{"the same entry", 0, 1, 1, func(raft.SaveSeq) raft.Index { return 1 }, true},
		{"a backlog", 0, 1, 1, func(seq raft.SaveSeq) raft.Index { return raft.Index(seq) }, false},
		{"a burst", 0, maxSaves - 1, 1, noEntry, false},
		{"time passes", time.Microsecond, 1, 1, noEntry, false},
	} {
		var seq raft.SaveSeq
		code := puppets(func(id raft.ID, ev raft.Event, out *raft.Effects) {
			count := c.atSaved
			if _, isStart := ev.(*raft.Start); isStart {
				count = c.atStart
			}
			for ; id == 1 && count > 0 && seq < maxSaves; count-- {
				seq++
				save := raft.Save{Seq: seq, State: raft.HardState{Term: 1}, From: c.index(seq)}
				if save.From != 0 {
					save.Entries = []raft.Entry{{Term: 1, Index: save.From, Kind: raft.EntryNoOp}}
				}
				out.Saves = append(out.Saves, save)
			}
		})
		s := openCode(t, code, config(func(cfg *script.Config) { cfg.Disk = c.disk }), cluster.Options{Trace: -1})
		for !s.AdvanceTo(netsim.Time(10 * time.Millisecond)) {
		}

		stopped := false
		for _, v := range s.Judge().Violations() {
			stopped = stopped || (v.Property == check.Contract && strings.Contains(v.Text, "saves without end at one instant"))
		}
		if finished := seq == maxSaves; stopped != c.stopped || finished == c.stopped {
			t.Errorf("%s: got %d Saves and the violations %+v; want stopped = %t", c.name, seq, s.Judge().Violations(), c.stopped)
		}
	}
}
