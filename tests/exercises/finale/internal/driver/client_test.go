package driver

import (
	"slices"
	"sync"
	"testing"

	"raftarium/kv"
)

func TestClientsThatStartTogetherGetDifferentIDs(t *testing.T) {
	folder := t.TempDir()
	ids := make([]kv.ClientID, 16)
	var starting sync.WaitGroup
	for i := range ids {
		starting.Go(func() {
			var err error
			if ids[i], err = newClientID(folder); err != nil {
				t.Errorf("getting an ID for client %d of %d: %v", i+1, len(ids), err)
			}
		})
	}
	starting.Wait()

	slices.Sort(ids)
	if ids[0] == 0 || len(slices.Compact(slices.Clone(ids))) != len(ids) {
		t.Errorf("got the IDs %v, want different ones from 1 on", ids)
	}
}
