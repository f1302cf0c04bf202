package cluster_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

func TestOnlyEndlessSavesAtOneInstantStopANode(t *testing.T) {
	const maxSaves = 3000
	noEntry := func(raft.SaveSeq) raft.Index { return 0 }
	firstEntry := func(raft.SaveSeq) raft.Index { return 1 }
	nextEntry := func(seq raft.SaveSeq) raft.Index { return raft.Index(seq) }
	for _, c := range []struct {
		name             string
		disk             time.Duration
		backlog          int                           // the length of the log of S2
		atStart, atSaved int                           // the number of Saves of S1
		index            func(raft.SaveSeq) raft.Index // of the entry in a Save, or 0 for none
		stopped          bool
	}{
		{"the same state", 0, 0, 1, 1, noEntry, true},
		{"two Saves for each Saved", 0, 0, 1, 2, noEntry, true},
		{"the same entry", 0, 0, 1, 1, firstEntry, true},
		{"a new entry for each Saved", 0, 0, 1, 1, nextEntry, true},
		{"more than the backlog explains", 0, 100, 1, 1, nextEntry, true},
		{"writes a backlog", 0, maxSaves, 1, 1, nextEntry, false},
		{"applies a backlog", 0, maxSaves, 1, 1, noEntry, false},
		{"three Saves for each entry", 0, maxSaves / 3, 1, 1, noEntry, false},
		{"a burst", 0, 0, maxSaves - 1, 1, noEntry, false},
		{"time passes", time.Microsecond, 0, 1, 1, noEntry, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			var seq raft.SaveSeq
			code := puppets(func(id raft.ID, ev raft.Event, out *raft.Effects) {
				count := c.atSaved
				if _, isStart := ev.(*raft.Start); isStart {
					count = c.atStart
					for i := 1; id == 2 && i <= c.backlog; i++ {
						out.Saves = append(out.Saves, saveOfNoOp(raft.SaveSeq(i), raft.Index(i)))
					}
				}
				for ; id == 1 && count > 0 && seq < maxSaves; count-- {
					seq++
					out.Saves = append(out.Saves, saveOfNoOp(seq, c.index(seq)))
				}
			})
			s := openCode(t, code, config(func(cfg *script.Config) { cfg.Disk = c.disk }), cluster.Options{Trace: -1})
			for !s.AdvanceTo(netsim.Time(10 * time.Millisecond)) {
			}

			stopped := false
			for _, v := range s.Judge().Violations() {
				stopped = stopped || (v.Property == check.Contract && strings.Contains(v.Text, "endless loop of saves"))
			}
			if stopped != c.stopped {
				t.Errorf("S1 is stopped for an endless loop of saves: got %t, want %t; violations: %+v", stopped, c.stopped, s.Judge().Violations())
			}
			expect.Equal(t, fmt.Sprintf("S1 finished its Saves (%d of %d)", seq, maxSaves), seq == maxSaves, !c.stopped)
		})
	}
}

func TestAStoppedChainOfSavesDoesNotRaiseTheLimit(t *testing.T) {
	saves := map[raft.ID]raft.SaveSeq{}
	code := puppets(func(id raft.ID, ev raft.Event, out *raft.Effects) {
		if _, isStart := ev.(*raft.Start); isStart {
			wait := time.Duration(id) * time.Millisecond
			out.SetTimer(0, wait, wait)
		} else if saves[id] < 5000 {
			saves[id]++
			out.Saves = append(out.Saves, saveOfNoOp(saves[id], raft.Index(saves[id])))
		}
	})
	s := openCode(t, code, config(func(cfg *script.Config) { cfg.Disk = 0 }), cluster.Options{Trace: -1})
	for !s.AdvanceTo(netsim.Time(10 * time.Millisecond)) {
	}

	for id := raft.ID(1); id <= 3; id++ {
		if got := saves[id]; got < 1000 || got > 1100 {
			t.Errorf("S%d was stopped after %d Saves, want 1000 to 1100, however long the logs of the servers stopped before it", id, got)
		}
	}
}

// saveOfNoOp returns a Save in term 1. It has no entry if the index is 0.
func saveOfNoOp(seq raft.SaveSeq, index raft.Index) raft.Save {
	save := raft.Save{Seq: seq, State: raft.HardState{Term: 1}, From: index}
	if index != 0 {
		save.Entries = []raft.Entry{{Term: 1, Index: index, Kind: raft.EntryNoOp}}
	}
	return save
}
