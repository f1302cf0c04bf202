package cluster_test

import (
	"bytes"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// savingExtra returns code whose servers save a value at their first start, and note what each start gets.
func savingExtra(value string, started map[raft.ID]string) cluster.Code {
	return puppets(func(id raft.ID, ev raft.Event, out *raft.Effects) {
		if start, ok := ev.(*raft.Start); ok {
			started[id] = string(start.Extra)
			out.Saves = append(out.Saves, raft.Save{Seq: 1, Extra: []byte(value)})
		}
	})
}

func TestStartGetsTheExtraOfTheLastDurableSave(t *testing.T) {
	started := map[raft.ID]string{}
	s := openCode(t, savingExtra("kept", started), config(idle), cluster.Options{})
	do(t, s, "crash s1") // during the write
	pass(s, 10)
	do(t, s, "crash s2", "wipe s3", "restart all")
	expect.Equal(t, "Start.Extra of S1, which crashed during the write", started[1], "")
	expect.Equal(t, "Start.Extra of S2, which crashed after the write", started[2], "kept")
	expect.Equal(t, "Start.Extra of S3, which was wiped", started[3], "")
}

func TestExtraIsPartOfTheState(t *testing.T) {
	a := openCode(t, savingExtra("a", map[raft.ID]string{}), config(idle), cluster.Options{})
	b := openCode(t, savingExtra("b", map[raft.ID]string{}), config(idle), cluster.Options{})
	for _, place := range []string{"in a pending save", "on the disk"} {
		if bytes.Equal(a.AppendState(nil), b.AppendState(nil)) {
			t.Errorf(`AppendState is the same for the Extra values "a" and "b" %s, want it to differ`, place)
		}
		pass(a, 10)
		pass(b, 10)
	}
}
