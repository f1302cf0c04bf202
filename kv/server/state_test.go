package server

import (
	"testing"

	"raftarium/internal/testutil/litter"
	"raftarium/internal/testutil/statetest"
	"raftarium/kv"
	"raftarium/kv/server/internal/store"
)

// filledMachine returns a server without an empty field.
func filledMachine() *machine {
	s := statetest.Filled[machine]()
	s.store = store.Store{} // its parts depend on each other
	s.store.Put([]byte("x"), []byte("a"))
	s.proposed[0].kind = kv.CompareAndSwap // only this kind has an old value
	s.waiting[0].kind = kv.CompareAndSwap
	return s
}

func TestCloneCopiesEachField(t *testing.T) {
	s := filledMachine()
	statetest.CheckClone(t, s, s.Clone().(*machine), statetest.Sharing{
		AppendOnly: statetest.Reasons{"entry.value": "a Put replaces a value, and an Append writes only after its end"},
	})
}

func TestStateEncodingCoversEachField(t *testing.T) {
	const checkpoints = "only rules out checkpoints, which change no result"
	s := filledMachine()
	statetest.CheckEncoding(t, s, s.AppendState, statetest.Reasons{
		"machine.rulesChanged":      checkpoints,
		"sessions.changedByRequest": checkpoints,
		"Store.size":                "follows from the keys and values",
		"Store.byKey":               "has the same entries as Store.recent",
		"Store.tree":                "needs over a thousand keys, so package store tests it",
	})
}

func TestInspectOverwritesAllOfAStatus(t *testing.T) {
	r := newSessionRig(t, 2)
	r.apply(entry(1, 1, registers(1, 1)), entry(2, 1, in(1, from(2, command(1, 3, put("x", "a"))))))
	r.apply(entry(3, 1, in(1, from(2, command(1, 2, put("y", "b"))))))
	r.accept(in(1, from(2, command(1, 4, get("x")))), 4, 1)
	want := kv.ServerStatus{
		Applied: 3, ReusesSessions: true, CompareAndSwap: true, SessionLimit: 2,
		Keys:     []kv.KeyValue{{Key: "x", Value: []byte("a")}, {Key: "y", Value: []byte("b")}},
		Sessions: []kv.Session{{ID: 1, Client: 1, Seq: 3, Used: 3, Lowest: 2, Kept: []uint64{2}}},
		Waiting:  []kv.Waiter{{Client: 1, Seq: 4, Index: 4, Term: 1}},
	}

	var got kv.ServerStatus
	litter.Fill(&got)
	r.s.Inspect(&got)
	if wrong := litter.Differences(got, want); len(wrong) > 0 {
		t.Errorf("Inspect into a status full of old data left the fields %v wrong:\n got %+v\nwant %+v", wrong, got, want)
	}
	if allocations := testing.AllocsPerRun(3, func() { r.s.Inspect(&got) }); allocations > 0 {
		t.Errorf("Inspect makes %v allocations for a used status, want 0, because each frame calls it", allocations)
	}
}

func TestStateEncodingTellsSparseStatesApart(t *testing.T) {
	seen := map[string]string{}
	for name, s := range map[string]*machine{
		"empty":          {},
		"reads by index": {reads: pendingReads{mode: kv.ReadsByIndex}},
		"a pending read": {reads: pendingReads{list: []reader{{confirmed: true}}}},
		"a small log":    {logSize: logSize{limit: 1}},
		"a larger log":   {logSize: logSize{limit: 2}},
		"a waiting Get":  {waiting: waiters{{kind: kv.Get}}},
		"a waiting Put":  {waiting: waiters{{kind: kv.Put}}},
	} {
		encoded := string(s.AppendState(nil))
		if other, ok := seen[encoded]; ok {
			t.Errorf("the server states %q and %q are both encoded as %x, want different bytes", name, other, encoded)
		}
		seen[encoded] = name
	}
}
