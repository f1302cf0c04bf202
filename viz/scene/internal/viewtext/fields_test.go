package viewtext

import (
	"strings"
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

func TestARefusalNamesOnlyTheHintsThatItHas(t *testing.T) {
	for want, reply := range map[string]*raft.AppendEntriesReply{
		"prevLogIndex 10":                                  {Index: 10},
		"prevLogIndex 10, hint try from index 8":           {Index: 10, ConflictIndex: 8},
		"hint its entry has term 3, hint try from index 7": {Index: 10, ConflictIndex: 7, ConflictTerm: 3},
	} {
		if got := Message(new(Builder), &cluster.MessageView{Payload: reply}); !strings.HasSuffix(got, want) {
			t.Errorf("the refusal %+v is described as %q, want %q at its end", reply, got, want)
		}
	}
}
