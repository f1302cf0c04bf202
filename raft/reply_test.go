package raft_test

import (
	"reflect"
	"testing"

	"raftarium/raft"
)

func TestRepliesThatDifferInAnyFieldShareNoCopy(t *testing.T) {
	for i := range reflect.TypeFor[raft.AppendEntriesReply]().NumField() {
		t.Run(reflect.TypeFor[raft.AppendEntriesReply]().Field(i).Name, func(t *testing.T) {
			var m raft.AppendEntriesReply
			var out raft.Effects
			out.SendAppendEntriesReply(1, 0, m)
			if field := reflect.ValueOf(&m).Elem().Field(i); field.CanUint() {
				field.SetUint(1)
			} else {
				field.SetBool(true)
			}
			out.SendAppendEntriesReply(1, 0, m)
			if got := *out.Sends[1].Msg.(*raft.AppendEntriesReply); got != m {
				t.Errorf("second reply, which differs from the first only in this field:\n got %+v\nwant %+v", got, m)
			}
		})
	}
}
