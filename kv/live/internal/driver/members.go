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

// bindingPrefix begins an entry with an identity.Member in JSON. The service skips the
// entry, because no command has the kind 0.
const bindingPrefix = "\x00\x00\x00"

// applyBindings stores the bindings among committed entries. A binding ties a server's ID to one data folder.
func (l *loop) applyBindings(entries []raft.Entry) {
	for i := range entries {
		if text, ok := bytes.CutPrefix(entries[i].Data, []byte(bindingPrefix)); ok {
			var m identity.Member
			if json.Unmarshal(text, &m) == nil {
				l.learn(map[raft.ID]identity.Member{m.ID: m})
			}
		}
	}
}

// memberChanges has the requests to add or remove a server.
//
// The final reply to such a request needs no new entry: "s4 is a voter", "s3 is removed" and "s5
// was never a member" come from the leader's own state. A deposed leader may not know of a later
// change. So each request first waits for a read, which confirms the leadership (§8).
type memberChanges struct {
	unconfirmed map[raft.Handle]request // by the handle of the read
	answered    []answeredChange
}

// answeredChange is a request with the node's answer to its read.
type answeredChange struct {
	request request
	read    raft.Answer
}

// noteAnswer ends the wait of a request, if the answer belongs to its read.
func (c *memberChanges) noteAnswer(answer raft.Answer) {
	if r, waits := c.unconfirmed[answer.Handle]; waits {
		delete(c.unconfirmed, answer.Handle)
		c.answered = append(c.answered, answeredChange{r, answer})
	}
}

// requestChange starts the read of a request to add or remove a server.
func (l *loop) requestChange(r *request) {
	handle := l.nextHandle()
	l.changes.unconfirmed[handle] = *r
	l.step(&raft.Read{Handle: handle})
}

// changeMembers responds to the requests whose reads have an answer.
func (l *loop) changeMembers() {
	for len(l.changes.answered) > 0 {
		c := l.changes.answered[0]
		l.changes.answered = l.changes.answered[1:]
		l.node.Inspect(&l.state)
		stillLeads := l.state.Role == raft.Leader && l.state.Term == c.read.Term
		switch {
		case c.read.Outcome != raft.Done || !stillLeads:
			l.redirect(&c.request, l.state.Leader)
		case l.applied < c.read.Index: // it may lack the binding of a server
			l.respond(&c.request, kv.Busy, "the new leader does not know all members yet")
		default:
			status, reason := l.changeMember(&c.request)
			l.respond(&c.request, status, reason)
		}
	}
}

// changeMember takes the next step of a membership change on a confirmed leader. It answers Busy
// until the change is committed. The client's retries thus drive the change, and any
// later leader continues it.
func (l *loop) changeMember(r *request) (kv.Status, string) {
	var m identity.Member
	if err := json.Unmarshal([]byte(r.Value), &m); err != nil || m.ID == raft.None {
		return wire.Invalid, "the request names no server"
	}
	if l.state.ConfigIndex > l.state.Commit {
		return kv.Busy, "a membership change is not committed yet"
	}
	if r.Kind == wire.AddMember {
		return l.addMember(m, r.Key)
	}
	return l.removeMember(m.ID)
}

func (l *loop) removeMember(id raft.ID) (kv.Status, string) {
	c := l.state.Config
	if _, known := l.identity.Load().Members[id]; !known {
		return wire.Invalid, fmt.Sprintf("%v was never a member; the cluster has %v", id, &c)
	}
	if slices.Equal(c.Voters, []raft.ID{id}) {
		return wire.Invalid, fmt.Sprintf("%v is the last voter", id)
	}
	return l.reconfigure(without(c.Voters, id), without(c.Learners, id), "the leader cannot change the membership yet")
}

// addMember takes one step toward a new voter. cluster is the one to which that server belongs, or "".
// It keeps no state between the tries of a request, because the committed state shows the next step:
//
//	the ID is unknown    propose its binding                     Busy
//	it is bound          add it as a learner                     Busy
//	it is a learner      promote it if it has caught up          Busy
//	it is a voter        nothing is left to do                   OK
func (l *loop) addMember(m identity.Member, cluster string) (kv.Status, string) {
	me, c := l.identity.Load(), l.state.Config
	if err := l.Security.Check(m.Address); err != nil {
		return wire.Invalid, err.Error()
	}

	behind := fmt.Sprintf("%v has not caught up yet; repeat the command to continue", m.ID)
	switch bound, known := me.Members[m.ID]; {
	case cluster != "" && cluster != me.Cluster:
		return wire.Invalid, fmt.Sprintf("the server at %s belongs to another cluster: start it with an empty data folder, and list a running member in its --cluster", m.Address)
	case known && bound.Disk != m.Disk:
		return wire.Invalid, fmt.Sprintf("the cluster knows %v with another data folder: give the new server an ID that was never used", m.ID)
	case !known:
		l.propose(append([]byte(bindingPrefix), wire.JSON(m)...))
		return kv.Busy, behind
	case !slices.Contains(c.Members(), m.ID):
		return l.reconfigure(c.Voters, with(c.Learners, m.ID), behind)
	case m.ID != l.ID && l.link(m.ID).conn.Load() == nil:
		return l.unreachable(m)
	}
	return l.reconfigure(with(c.Voters, m.ID), without(c.Learners, m.ID), behind)
}

// unreachable refuses to confirm a member to which the leader has no connection.
func (l *loop) unreachable(m identity.Member) (kv.Status, string) {
	known := l.address(m.ID)
	if err := l.link(m.ID).failed.Load(); err == nil {
		return kv.Busy, fmt.Sprintf("the leader has no connection to %v at %s yet", m.ID, known)
	} else if known == m.Address {
		return kv.Busy, fmt.Sprintf("the leader cannot reach %v: %v", m.ID, *err)
	}

	// The server has moved. Tell the user the new list of addresses.
	var cluster []string
	for _, id := range l.state.Config.Members() {
		address := l.address(id)
		if id == m.ID {
			address = m.Address
		}
		cluster = append(cluster, fmt.Sprintf("%d=%s", id, address))
	}
	return wire.Unfinished, fmt.Sprintf("the others look for %v at %s: restart them, one at a time, with --cluster %s", m.ID, known, strings.Join(cluster, ","))
}

// reconfigure requests a configuration, and returns OK if it is already committed.
// busy is the reason that the client gets until then.
func (l *loop) reconfigure(voters, learners []raft.ID, busy string) (kv.Status, string) {
	next := raft.Config{Voters: voters, Learners: learners}
	if err := next.Check(); err != nil {
		return wire.Unfinished, err.Error()
	}
	unchanged := next.Equal(&l.state.Config)
	outcome := l.proposeConfig(next)
	switch {
	case outcome == raft.Done && unchanged:
		return kv.OK, ""
	case outcome == raft.NoQuorum:
		return kv.Busy, fmt.Sprintf("no majority of %v replies, so the change would stop the cluster", voters)
	}
	return kv.Busy, busy
}

func without(ids []raft.ID, id raft.ID) []raft.ID {
	return slices.DeleteFunc(slices.Clone(ids), func(other raft.ID) bool { return other == id })
}

func with(ids []raft.ID, id raft.ID) []raft.ID {
	return slices.Sorted(slices.Values(append(without(ids, id), id)))
}

// relink adapts the links to the membership, and returns the members' addresses.
func (l *loop) relink(me *identity.Identity) map[raft.ID]string {
	members := l.state.Config.Members()
	for id, k := range l.links.to {
		// Snapshots contain no bindings. A new greeting delivers them before any snapshot
		// that replaces their entries.
		if me != l.links.greeting || !slices.Contains(members, id) {
			k.close()
			delete(l.links.to, id)
		}
	}
	if l.links.greeting != nil && !l.links.config.Equal(&l.state.Config) {
		l.Log.Info("membership changed", "members", l.state.Config.String())
	}
	l.links.greeting = me
	l.links.config = l.state.Config

	addresses := map[raft.ID]string{}
	for _, id := range members {
		addresses[id] = l.address(id)
		if id != l.ID {
			l.link(id)
		}
	}
	return addresses
}
