package cluster

import (
	"slices"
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
			t.Errorf("saving the data %q over \"a\" at the same index and term overwrites %d entries, want %d: %+v", data, len(got), want, got)
		}
	}
}

func TestEntriesAreBeingOverwrittenUntilTheWriteEnds(t *testing.T) {
	entries := func(terms ...raft.Term) (list []raft.Entry) {
		for i, term := range terms {
			list = append(list, raft.Entry{Index: raft.Index(i + 1), Term: term})
		}
		return list
	}
	var d disk
	d.store(new(chunkPool), &raft.Save{From: 1, Entries: entries(1, 2, 2)})

	for _, c := range []struct {
		name   string
		from   raft.Index
		memory []raft.Entry
		want   []raft.Index
	}{
		{"a conflict", 2, entries(1, 3), []raft.Index{2, 3}},
		{"an append", 4, entries(1, 2, 2, 2), nil},
		{"a save of the whole log", 1, entries(1, 2, 3), []raft.Index{3}},
		{"a save of the vote", 0, nil, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			var got []raft.Index
			for _, e := range overwriting(&d, []raft.Save{{From: c.from}}, &raft.Status{First: 1, Log: c.memory}) {
				got = append(got, e.Index)
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("saving the log %+v from index %d over the terms [1 2 2] overwrites the indexes %v, want %v", c.memory, c.from, got, c.want)
			}
		})
	}
}
