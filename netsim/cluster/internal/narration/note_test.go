package narration

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

func TestEndpointsKeepServersAndClientsApart(t *testing.T) {
	s := clientSet(script.MaxClients, 33, 32, 2, 0, script.MaxClients+1)
	for _, id := range []raft.ID{script.MaxServers, 1, raft.None, script.MaxServers + 1} {
		s.Add(script.Endpoint{Server: id})
	}
	expect.DeepEqual(t, "Servers() after adding valid and out-of-range IDs", s.Servers(), []raft.ID{1, script.MaxServers})
	expect.DeepEqual(t, "Clients() after adding valid and out-of-range IDs", s.Clients(), []kv.ClientID{2, 32, 33, script.MaxClients})
	for _, e := range []script.Endpoint{{}, {Server: 2}, {Client: 1}, {Server: script.MaxServers + 1}} {
		if s.Has(e) {
			t.Errorf("Has(server %d, client %d) = true, want false for the servers %v and the clients %v", e.Server, e.Client, s.Servers(), s.Clients())
		}
	}
}
