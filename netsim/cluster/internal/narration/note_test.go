package narration

import (
	"slices"
	"testing"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

func TestEndpointsKeepServersAndClientsApart(t *testing.T) {
	s := clientSet(script.MaxClients, 33, 32, 2, 0, script.MaxClients+1)
	for _, id := range []raft.ID{script.MaxServers, 1, raft.None, script.MaxServers + 1} {
		s.Add(script.Endpoint{Server: id})
	}
	if got := s.Servers(); !slices.Equal(got, []raft.ID{1, script.MaxServers}) {
		t.Errorf("the servers are %v", got)
	}
	if got := s.Clients(); !slices.Equal(got, []kv.ClientID{2, 32, 33, script.MaxClients}) {
		t.Errorf("the clients are %v", got)
	}
	for _, e := range []script.Endpoint{{}, {Server: 2}, {Client: 1}, {Server: script.MaxServers + 1}} {
		if s.Has(e) {
			t.Errorf("the set has %#v", e)
		}
	}
}
