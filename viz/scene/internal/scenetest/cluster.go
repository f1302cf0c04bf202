// Package scenetest provides fixtures and assertions for testing the views.
//
// [Cluster] builds a cluster.View by hand, and views.go has ready-made examples. [Take] lays out a whole window, and
// [CheckTexts] and [CheckMarks] inspect what was drawn.
package scenetest

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/scene/internal/thing"
)

// Ms is one millisecond of virtual time.
const Ms = netsim.Time(time.Millisecond)

// Cluster builds a view by hand, in the form that World.View returns.
type Cluster struct {
	View   cluster.View
	lastID netsim.EventID // the ID of the last message added
}

// New returns a cluster of followers in term 1, with empty logs and idle clients.
func New(servers, clients int, now netsim.Time) *Cluster {
	f := &Cluster{lastID: 800}
	f.View = cluster.View{Now: now, Seed: 42, RaftName: "raftarium", Verdict: check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Yes, Progress: check.Yes}}
	for i := 1; i <= servers; i++ {
		s := cluster.ServerView{ID: raft.ID(i), Up: true, Quorum: true, InQuorum: true}
		s.Raft = raft.Status{ID: raft.ID(i), Term: 1, Quorum: raft.Quorum(servers)}
		// Vary the time left, so that the timer arcs differ.
		s.Election = cluster.TimerView{Running: true, Total: 220 * time.Millisecond, Left: time.Duration(60+i*37%140) * time.Millisecond}
		f.View.Servers = append(f.View.Servers, s)
	}
	for i := 1; i <= clients; i++ {
		f.View.Clients = append(f.View.Clients, cluster.ClientView{ClientStatus: kv.ClientStatus{ID: kv.ClientID(i)}})
	}
	return f
}

// Server returns the server with the given ID.
func (f *Cluster) Server(id int) *cluster.ServerView { return &f.View.Servers[id-1] }

// Client returns the client with the given ID.
func (f *Cluster) Client(id int) *cluster.ClientView { return &f.View.Clients[id-1] }

// Lead makes server id the leader of term, with the given followers.
func (f *Cluster) Lead(id int, term raft.Term, followers ...int) {
	s := f.Server(id)
	s.Raft.Role = raft.Leader
	s.Raft.Term = term
	s.Raft.Vote = raft.ID(id)
	s.Raft.Leader = raft.ID(id)
	s.Election = cluster.TimerView{}
	s.Heartbeat = cluster.TimerView{Running: true, Left: 32 * time.Millisecond, Total: 50 * time.Millisecond}

	for _, k := range followers {
		o := f.Server(k)
		o.Raft.Term = term
		o.Raft.Vote = raft.ID(id)
		o.Raft.Leader = raft.ID(id)
		o.Raft.Role = raft.Follower
	}

	s.Raft.Peers = nil
	for i := range f.View.Servers {
		if i+1 != id {
			n := raft.Index(len(f.View.Servers[i].Raft.Log))
			s.Raft.Peers = append(s.Raft.Peers, raft.PeerStatus{ID: raft.ID(i + 1), Match: n, Next: n + 1})
		}
	}
}

// Command encodes a client operation.
func Command(c kv.ClientID, seq uint64, op kv.Op) []byte {
	cmd := kv.Command{Client: c, Seq: seq, Op: op}
	return cmd.AppendTo(nil)
}

// Entry parses an entry from shorthand: "no-op", "x+=1", "y=7" or "get x".
func Entry(i raft.Index, term raft.Term, short string) raft.Entry {
	e := raft.Entry{Index: i, Term: term}
	op := kv.Op{Kind: kv.Get}
	if k, v, ok := strings.Cut(short, "+="); ok {
		op = kv.Op{Kind: kv.Append, Key: k, Value: v}
	} else if k, v, ok := strings.Cut(short, "="); ok {
		op = kv.Op{Kind: kv.Put, Key: k, Value: v}
	} else if short == "no-op" {
		e.Kind = raft.EntryNoOp
		return e
	} else {
		op.Key = strings.TrimPrefix(short, "get ")
	}
	e.Data = Command(kv.ClientID(i%5+1), uint64(i), op)
	return e
}

// Log parses entries from "term:op term:op ...". Write _ for a space within an operation.
func Log(spec string) []raft.Entry {
	var out []raft.Entry
	for i, f := range strings.Fields(spec) {
		var term raft.Term
		head, op, _ := strings.Cut(f, ":")
		fmt.Sscan(head, &term)
		out = append(out, Entry(raft.Index(i+1), term, strings.ReplaceAll(op, "_", " ")))
	}
	return out
}

// Log stores entries on a server's disk, and applies them up to commit.
func (f *Cluster) Log(id int, entries []raft.Entry, commit int) {
	s := f.Server(id)
	s.Raft.Log = entries
	s.Raft.Commit = raft.Index(commit)
	s.Raft.Applied = raft.Index(commit)
	s.Durable, s.KV.Applied = raft.Index(len(entries)), raft.Index(commit)
	values := map[string]string{}

	for _, e := range entries[:commit] {
		cmd, err := kv.DecodeCommand(e.Data)
		if err != nil || cmd.Op.Kind == kv.Get {
			continue
		}
		if cmd.Op.Kind == kv.Put {
			values[cmd.Op.Key] = ""
		}
		values[cmd.Op.Key] += cmd.Op.Value
		s.KV.Sessions = append(s.KV.Sessions[:0], kv.Session{Client: 1, Seq: 4}, kv.Session{Client: 2, Seq: 9})
	}

	s.KV.Keys = nil
	for _, k := range slices.Sorted(maps.Keys(values)) {
		s.KV.Keys = append(s.KV.Keys, kv.KeyValue{Key: k, Value: []byte(values[k])})
	}
}

// Cut cuts all links between two groups of servers.
func (f *Cluster) Cut(since netsim.Time, a, b []int) {
	for _, x := range a {
		for _, y := range b {
			p, q := script.Endpoint{Server: raft.ID(x)}, script.Endpoint{Server: raft.ID(y)}
			f.View.Network.Cuts = append(f.View.Network.Cuts, cluster.CutView{From: p, To: q, Since: since}, cluster.CutView{From: q, To: p, Since: since})
		}
	}
}

// Endpoint parses a server or client name, such as "s1".
func Endpoint(name string) script.Endpoint { return thing.Parse("link/" + name + "/s1").From }

// Send adds a message in flight. done is the percentage of the distance that it has travelled.
func (f *Cluster) Send(from, to string, done int, payload any) *cluster.MessageView {
	f.lastID += 3
	f.View.InFlight = append(f.View.InFlight, cluster.MessageView{
		ID: f.lastID, From: Endpoint(from), To: Endpoint(to),
		Sent: f.View.Now - netsim.Time(done)*Ms/10, Due: f.View.Now + netsim.Time(100-done)*Ms/10, Payload: payload,
	})
	return &f.View.InFlight[len(f.View.InFlight)-1]
}

// Lose adds a message that was lost age milliseconds ago. done is as for Send.
func (f *Cluster) Lose(from, to string, done, age int, why string, payload any) {
	f.lastID += 3
	at := f.View.Now - netsim.Time(age)*Ms
	f.View.Lost = append(f.View.Lost, cluster.MessageView{
		ID: f.lastID, From: Endpoint(from), To: Endpoint(to), Sent: at - netsim.Time(done)*Ms/10, Due: at + netsim.Time(100-done)*Ms/10,
		Lost: true, LostAt: at, Why: why, Payload: payload,
	})
}

// Busy makes client c wait for a reply from server.
func (f *Cluster) Busy(c int, op kv.Op, seq uint64, attempt uint32, server int) {
	v := f.Client(c)
	v.Busy = true
	v.Op = op
	v.Seq = seq
	v.Try = attempt
	v.Server = raft.ID(server)
	v.Since = f.View.Now - 14*Ms
}

// AppendOp returns an Append.
func AppendOp(key, value string) kv.Op { return kv.Op{Kind: kv.Append, Key: key, Value: value} }

// CommittedLog is a list of committed entries, for use as View.Ledger.
type CommittedLog []raft.Entry

// CommittedTerm returns the term of entry i, or 0.
func (a CommittedLog) CommittedTerm(i raft.Index) raft.Term {
	if i < 1 || int(i) > len(a) {
		return 0
	}
	return a[i-1].Term
}
