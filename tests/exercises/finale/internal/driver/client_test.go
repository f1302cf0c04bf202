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
	if ids[0] == 0 {
		t.Errorf("a client got the ID 0, want IDs from 1 on; all IDs: %v", ids)
	}
	for i := 1; i < len(ids); i++ {
		if ids[i] == ids[i-1] {
			t.Errorf("two clients got the ID %v, want unique IDs; all IDs: %v", ids[i], ids)
		}
	}
}
