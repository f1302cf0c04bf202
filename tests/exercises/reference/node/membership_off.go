//go:build no_membership

package node

import (
	"fmt"
	"slices"

	"raftarium/raft"
)

// members lists the cluster's servers. They never change until exercise 9.
type members struct {
	servers []raft.ID // sorted by ID; never modified
}

// setInitialConfig records the servers that the cluster started with.
func (n *node) setInitialConfig(servers []raft.ID) { n.servers = slices.Clone(servers) }

// others returns all servers except this one.
func (n *node) others() []raft.ID {
	return slices.DeleteFunc(slices.Clone(n.servers), func(id raft.ID) bool { return id == n.id })
}

// mayLead reports whether the server may start an election.
func (n *node) mayLead() bool { return slices.Contains(n.servers, n.id) }

// hasMajority reports whether agrees returns true for more than half of the servers.
func (n *node) hasMajority(agrees func(raft.ID) bool) bool {
	count := 0
	for _, id := range n.servers {
		if agrees(id) {
			count++
		}
	}
	return count >= raft.Quorum(len(n.servers))
}

func (n *node) updateConfig()                                      {}
func (n *node) configAt(raft.Index) raft.Config                    { return raft.Config{} }
func (n *node) handleChange(*raft.ChangeMembership, *raft.Effects) {}
func (n *node) finishChanges(*raft.Effects)                        {}
func (n *node) failChanges(raft.ID, *raft.Effects)                 {}

func (m members) clone() members               { return m }
func (m *members) appendState(b []byte) []byte { return fmt.Appendf(b, "%v|", m.servers) }
func (m *members) inspect(st *raft.Status)     { st.Quorum = raft.Quorum(len(m.servers)) }
