package spy

import (
	"maps"
	"testing"

	"raftarium/raft"
	"raftarium/tests/internal/driver"
)

// mapNode has a map that it only reads, and one that each timeout replaces.
type mapNode struct {
	peers      map[raft.ID]bool
	progress   struct{ match map[raft.ID]raft.Index }
	clonesMaps bool
}

func (n *mapNode) Step(ev raft.Event, _ *raft.Effects) {
	switch ev.(type) {
	case *raft.Start:
		n.peers = map[raft.ID]bool{2: true, 3: true}
	case *raft.TimerFired:
		n.progress.match = map[raft.ID]raft.Index{}
	}
}

func (n *mapNode) Clone() raft.Machine {
	c := *n
	if n.clonesMaps {
		c.progress.match = maps.Clone(n.progress.match)
	}
	return &c
}

func (n *mapNode) AppendState(b []byte) []byte { return b }
func (n *mapNode) Inspect(*raft.Status)        {}

func TestACloneMayShareOnlyAMapThatStaysAsItWasAtTheStart(t *testing.T) {
	for _, clonesMaps := range []bool{true, false} {
		code := raft.Implementation{New: func() raft.Machine { return &mapNode{clonesMaps: clonesMaps} }}
		p := Fresh(code)
		p.Step(&raft.TimerFired{})

		err := driver.Catch(func() { p.ExpectOwnMaps("", Fresh(code)) })
		if clonesMaps && err != nil {
			t.Errorf("Clone shares only a read-only map: ExpectOwnMaps reports %v, want no error", err)
		}
		if !clonesMaps && err == nil {
			t.Error("Clone shares progress.match, which each timeout replaces: ExpectOwnMaps passes, want an error")
		}
	}
}
