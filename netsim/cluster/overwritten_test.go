package cluster

import (
	"testing"

	"raftarium/raft"
)

// Two leaders of one term can create different entries with the same index and term.
func TestOtherDataOverwritesAnEntryOfTheSameTerm(t *testing.T) {
	save := func(data string) *raft.Save {
		return &raft.Save{From: 1, Entries: []raft.Entry{{Term: 1, Index: 1, Data: []byte(data)}}}
	}
	var d disk
	d.store(new(chunkPool), save("a"))
	for data, want := range map[string]int{"a": 0, "b": 1} {
		if got, _ := overwritten(nil).after(&d, save(data)); len(got) != want {
			t.Errorf("%q overwrites %v, want %d entries", data, got, want)
		}
	}
}
