package raft

import (
	"reflect"
	"testing"
)

func TestRepliesThatDifferInAnyFieldShareNoCopy(t *testing.T) {
	for i := range reflect.TypeFor[AppendEntriesReply]().NumField() {
		var m AppendEntriesReply
		var out Effects
		out.SendAppendEntriesReply(1, 0, m)
		if field := reflect.ValueOf(&m).Elem().Field(i); field.CanUint() {
			field.SetUint(1)
		} else {
			field.SetBool(true)
		}
		out.SendAppendEntriesReply(1, 0, m)
		if got := *out.Sends[1].Msg.(*AppendEntriesReply); got != m {
			t.Errorf("sent %+v, want %+v", got, m)
		}
	}
}
