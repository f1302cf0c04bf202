package client

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/kv"
	"raftarium/raft"
)

// ring is a model of a client's choice of servers. It uses IDs instead of positions in a
// list.
type ring struct {
	servers []raft.ID // in increasing order
	next    raft.ID   // the server that the next request goes to
}

// after returns the server that follows id in the ring.
func (r *ring) after(id raft.ID) raft.ID {
	for _, s := range r.servers {
		if s > id {
			return s
		}
	}
	return r.servers[0]
}

// set changes the members. The next server replaces a removed one.
func (r *ring) set(servers []raft.ID) {
	r.servers = servers
	if !slices.Contains(servers, r.next) {
		r.next = r.after(r.next)
	}
}

// setLeader records the sender of a result, or the leader in a hint.
func (r *ring) setLeader(id raft.ID) bool {
	if !slices.Contains(r.servers, id) {
		return false
	}
	r.next = id
	return true
}

// While servers join and leave, each request must go to a member: to the supposed leader,
// or to the next server once that one has left or timed out.
func TestAClientAsksTheRightServerWhileServersJoinAndLeave(t *testing.T) {
	for seed := range uint64(150) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { joinAndLeave(t, rand.New(rand.NewPCG(seed, 5))) })
	}
}

// joinAndLeave runs a client, and compares the recipient of each request with the model's.
func joinAndLeave(t *testing.T, random *rand.Rand) {
	r := newRig(t)
	m := ring{servers: []raft.ID{1, 2, 3}, next: 1}
	var asked raft.ID // receiver of the current try
	var seq uint64
	hops, failed := 0, map[raft.ID]bool{}
	for step := range 60 {
		st := r.status()
		what, want := "", raft.None // None: no request
		var out *kv.ClientEffects
		switch n := random.IntN(10); {
		case n < 3:
			servers := slices.Clone(m.servers)
			if id := raft.ID(random.IntN(7) + 1); !slices.Contains(servers, id) {
				servers = append(servers, id)
				slices.Sort(servers)
			} else if len(servers) > 1 {
				servers = slices.DeleteFunc(servers, func(s raft.ID) bool { return s == id })
			}
			what = fmt.Sprintf("the servers are now %v", servers)
			m.set(servers)
			out = r.step(&kv.SetServers{Servers: servers})
		case !st.Busy:
			what, want, hops = "an operation begins", m.next, 0
			seq++
			clear(failed)
			out = r.invoke()
		case n < 6:
			what, hops = "the timer fires", 0
			failed[asked] = true
			if !slices.ContainsFunc(m.servers, func(s raft.ID) bool { return !failed[s] }) {
				failed = map[raft.ID]bool{asked: true}
			}
			for failed[m.next] && len(m.servers) > 1 {
				m.next = m.after(m.next)
			}
			want = m.next
			out = r.fire()
		case n < 8 && !st.Resting:
			hint := raft.ID(random.IntN(8))
			what = fmt.Sprintf("%v names %v as the leader", asked, hint)
			if hint != asked && hint != raft.None && hops < maxRedirects && m.setLeader(hint) {
				want, failed[asked] = hint, failed[asked] || failed[hint]
				hops++
			}
			out = r.reply(asked, kv.Reply{Seq: seq, Status: kv.NotLeader, Leader: hint})
		default:
			from := raft.ID(random.IntN(7) + 1)
			what = fmt.Sprintf("%v answers", from)
			m.setLeader(from)
			out = r.reply(from, kv.Reply{Seq: seq})
		}
		switch {
		case want == raft.None && len(out.Sends) != 0:
			t.Fatalf("step %d: %s, and the client asks %v; want no request", step, what, out.Sends[0].To)
		case want != raft.None && (len(out.Sends) != 1 || out.Sends[0].To != want):
			t.Fatalf("step %d: %s, and the client asks %v; want only [%v] (the members are %v)", step, what, recipients(out), want, m.servers)
		}
		if want != raft.None {
			asked = want
		}
	}
}
