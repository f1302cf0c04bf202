//go:build !js

package driver

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/kv/live/internal/identity"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// bindingPrefix marks a log entry that holds a JSON-encoded identity.Member. The service skips these entries, because
// no command has kind 0.
const bindingPrefix = "\x00\x00\x00"

// applyBindings calls learn for each binding in the committed entries. A binding ties a server ID to one data folder.
func applyBindings(entries []raft.Entry, learn func(map[raft.ID]identity.Member)) {
	for i := range entries {
		if text, ok := bytes.CutPrefix(entries[i].Data, []byte(bindingPrefix)); ok {
			var m identity.Member
			if json.Unmarshal(text, &m) == nil {
				learn(map[raft.ID]identity.Member{m.ID: m})
			}
		}
	}
}

// memberHandler serves requests to add or remove a server.
//
// The final reply doesn't go through the log: "s4 is a voter", "s3 is removed" and "s5 was never a member" all come
// from the leader's own state. A deposed leader's state could be stale, so each request first waits for a read to
// confirm leadership (§8).
type memberHandler struct {
	machines *machines
	clients  *clients
	links    *links
	identity func() *identity.Identity // returns the current identity
	security wire.Security
}

// respondToAnswered responds to the requests whose reads have finished.
func (h *memberHandler) respondToAnswered() {
	for len(h.clients.answered) > 0 {
		c := h.clients.answered[0]
		h.clients.answered = h.clients.answered[1:]
		stillLeads := h.machines.isLeader() && h.machines.status().Term == c.read.Term
		switch {
		case c.read.Outcome != raft.Done || !stillLeads:
			h.clients.redirect(&c.request, h.machines.status().Leader)
		case h.machines.applied < c.read.Index: // a binding may not be applied yet
			h.clients.respond(&c.request, kv.Busy, "the new leader does not know all members yet")
		default:
			status, reason := h.changeMember(&c.request)
			h.clients.respond(&c.request, status, reason)
		}
	}
}

// changeMember advances a membership change by one step, once leadership is confirmed. It returns Busy until the change
// is committed, so the client's retries drive the change and any later leader can continue it.
func (h *memberHandler) changeMember(r *request) (kv.Status, string) {
	var m identity.Member
	if err := json.Unmarshal([]byte(r.Value), &m); err != nil || m.ID == raft.None {
		return wire.Invalid, "the request names no server"
	}
	if st := h.machines.status(); st.ConfigIndex > st.Commit {
		return kv.Busy, "a membership change is not committed yet"
	}
	if r.Kind == wire.AddMember {
		return h.addMember(m, r.Key)
	}
	return h.removeMember(m.ID)
}

func (h *memberHandler) removeMember(id raft.ID) (kv.Status, string) {
	c := h.machines.status().Config
	if _, known := h.identity().Members[id]; !known {
		return wire.Invalid, fmt.Sprintf("%v was never a member; the cluster has %v", id, &c)
	}
	if slices.Equal(c.Voters, []raft.ID{id}) {
		return wire.Invalid, fmt.Sprintf("%v is the last voter", id)
	}
	return h.reconfigure(without(c.Voters, id), without(c.Learners, id), "the leader cannot change the membership yet")
}

// addMember takes one step towards making m a voter. cluster is the cluster that m already belongs to, if any. Nothing
// is kept between attempts, because the committed state determines the next step:
//
//	the ID is unknown    propose its binding                     Busy
//	it is bound          add it as a learner                     Busy
//	it is a learner      promote it if it has caught up          Busy
//	it is a voter        nothing left to do                      OK
func (h *memberHandler) addMember(m identity.Member, cluster string) (kv.Status, string) {
	me, c := h.identity(), h.machines.status().Config
	if err := h.security.Check(m.Address); err != nil {
		return wire.Invalid, err.Error()
	}

	behind := fmt.Sprintf("%v has not caught up yet; repeat the command to continue", m.ID)
	switch bound, known := me.Members[m.ID]; {
	case cluster != "" && cluster != me.Cluster:
		return wire.Invalid, fmt.Sprintf("the server at %s belongs to another cluster: start it with an empty data folder, and list a running member in its --cluster", m.Address)
	case known && bound.Disk != m.Disk:
		return wire.Invalid, fmt.Sprintf("the ID %v was already used with a different data folder: give the new server an ID that was never used", m.ID)
	case !known:
		h.machines.propose(append([]byte(bindingPrefix), wire.JSON(m)...))
		return kv.Busy, behind
	case !slices.Contains(c.Members(), m.ID):
		return h.reconfigure(c.Voters, with(c.Learners, m.ID), behind)
	case m.ID != h.links.self && h.links.link(m.ID).conn.Load() == nil:
		return h.unreachable(m)
	}
	return h.reconfigure(with(c.Voters, m.ID), without(c.Learners, m.ID), behind)
}

// unreachable returns the refusal for a member that the leader isn't connected to.
func (h *memberHandler) unreachable(m identity.Member) (kv.Status, string) {
	known := h.links.address(m.ID)
	if err := h.links.link(m.ID).dialErr.Load(); err == nil {
		return kv.Busy, fmt.Sprintf("the leader has no connection to %v at %s yet", m.ID, known)
	} else if known == m.Address {
		return kv.Busy, fmt.Sprintf("the leader cannot reach %v: %v", m.ID, *err)
	}

	// The server has moved. Tell the user the new list of addresses.
	var cluster []string
	for _, id := range h.machines.status().Config.Members() {
		address := h.links.address(id)
		if id == m.ID {
			address = m.Address
		}
		cluster = append(cluster, fmt.Sprintf("%d=%s", id, address))
	}
	return wire.Unfinished, fmt.Sprintf("the other servers look for %v at %s: restart them, one at a time, with --cluster %s", m.ID, known, strings.Join(cluster, ","))
}

// reconfigure proposes a configuration, and returns OK if it is already committed. Until then, the client gets
// busyReason.
func (h *memberHandler) reconfigure(voters, learners []raft.ID, busyReason string) (kv.Status, string) {
	next := raft.Config{Voters: voters, Learners: learners}
	if err := next.Check(); err != nil {
		return wire.Unfinished, err.Error()
	}
	unchanged := next.Equal(&h.machines.status().Config)
	outcome := h.machines.proposeConfig(next)
	switch {
	case outcome == raft.Done && unchanged:
		return kv.OK, ""
	case outcome == raft.NoQuorum:
		return kv.Busy, fmt.Sprintf("no majority of the new voters %v is replying, so the change would stop the cluster", voters)
	}
	return kv.Busy, busyReason
}

func without(ids []raft.ID, id raft.ID) []raft.ID {
	return slices.DeleteFunc(slices.Clone(ids), func(other raft.ID) bool { return other == id })
}

func with(ids []raft.ID, id raft.ID) []raft.ID {
	return slices.Sorted(slices.Values(append(without(ids, id), id)))
}
