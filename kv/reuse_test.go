package kv_test

import (
	"reflect"
	"testing"

	"raftarium/internal/testutil/litter"
	"raftarium/kv"
	"raftarium/raft"
)

// reused returns effects that had data in all their fields before their Reset.
func reused[E any, P interface {
	*E
	Reset()
}]() *E {
	effects := new(E)
	litter.Fill(effects)
	P(effects).Reset()
	return effects
}

func TestReusedEffectsKeepNoOldData(t *testing.T) {
	for _, got := range []any{
		*reused[raft.Effects](),
		*reused[raft.Effects]().NewSave(),
		*reused[raft.Effects]().NewApply(),
		*reused[raft.Effects]().NewAppendEntries(1, 0),
		*reused[kv.ServerEffects](),
		*reused[kv.ServerEffects]().NewPerformed(),
		*reused[kv.ServerEffects]().NewReply(),
		*reused[kv.ClientEffects](),
		*reused[kv.ClientEffects]().NewRequest(1),
		*reused[kv.ServerStatus](),
	} {
		empty := reflect.Zero(reflect.TypeOf(got)).Interface()
		if old := litter.Differences(got, empty); len(old) > 0 {
			t.Errorf("after Reset, a reused %T still has old data in the fields %v, want them empty", got, old)
		}
	}
}
