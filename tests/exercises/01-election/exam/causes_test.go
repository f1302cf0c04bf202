package exam_test

import (
	"slices"
	"strings"
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/01-election/exam"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/exercises/reference/service"
)

// altered is a correct node whose followers report no leader, or whose leaders send no heartbeats.
type altered struct {
	raft.Machine
	silent bool
}

func (a altered) Clone() raft.Machine { return altered{a.Machine.Clone(), a.silent} }

func (a altered) Step(ev raft.Event, out *raft.Effects) {
	a.Machine.Step(ev, out)
	out.Sends = slices.DeleteFunc(out.Sends, func(s raft.Send) bool {
		return a.silent && s.Msg.Kind() == raft.KindAppendEntries
	})
}

func (a altered) Inspect(st *raft.Status) {
	a.Machine.Inspect(st)
	if !a.silent && st.Role == raft.Follower {
		st.Leader = raft.None
	}
}

func TestHintsNameOnlyTheTrueCause(t *testing.T) {
	const vote, leader, heartbeats = "must clear its vote", "must record the sender as its leader", "A new leader must send heartbeats at once"
	for silent, want := range map[bool]string{false: leader, true: heartbeats} {
		code := cluster.Code{
			Raft:   raft.Implementation{Name: "altered", New: func() raft.Machine { return altered{node.Node().New(), silent} }},
			Server: service.Server(), Client: service.Client(),
		}
		e := exam.Exercise()
		for seed := range uint64(5) {
			o := lab.Options{Seeds: []uint64{seed + 1}, Only: []string{"one-leader", "split-votes"}, Whole: true}
			for _, res := range e.Run(code, o, nil, nil) {
				for _, hint := range []string{vote, leader, heartbeats} {
					if strings.Contains(res.Reason, hint) != (hint == want) {
						t.Errorf("%s, seed %d: want %q as the only hint, got the reason: %s", res.Name, res.Seed, want, res.Reason)
					}
				}
			}
		}
	}
}
