package server

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/litter"
	"raftarium/kv"
	"raftarium/raft"
)

// rig drives one server and simulates the consensus node.
type rig struct {
	t *testing.T
	s kv.Server
}

func newRig(t *testing.T, off ...string) *rig {
	r := &rig{t: t, s: New()}
	r.step(&kv.ServerStart{ID: 1, Without: off})
	return r
}

func (r *rig) step(ev kv.ServerEvent) *kv.ServerEffects {
	var out kv.ServerEffects
	r.s.Step(ev, &out)
	return &out
}

func command(c kv.ClientID, seq uint64, op kv.Op) kv.Command {
	return kv.Command{Client: c, Seq: seq, Op: op}
}

func (r *rig) request(c kv.Command) *kv.ServerEffects {
	return r.step(&kv.ServerDeliver{Req: &kv.Request{Command: c, Try: 1}})
}

// propose delivers a request and returns the proposal that the server must make.
func (r *rig) propose(c kv.Command) raft.Proposal {
	r.t.Helper()
	out := r.request(c)
	if len(out.Proposals) != 1 || len(out.Replies) != 0 {
		r.t.Fatalf("request %+v led to %s, want only one proposal", c, effects(out))
	}
	return out.Proposals[0]
}

func (r *rig) answer(a raft.Answer) []kv.Reply { return replies(r.step(&kv.Answered{Answer: a})) }

// accept proposes c and answers Accepted. It returns the log entry.
func (r *rig) accept(c kv.Command, index raft.Index, term raft.Term) raft.Entry {
	r.t.Helper()
	p := r.propose(c)
	if got := r.answer(raft.Answer{Handle: p.Handle, Outcome: raft.Accepted, Index: index, Term: term}); len(got) != 0 {
		r.t.Fatalf("replied %s before entry %d was applied, want no reply yet", describe(got), index)
	}
	return raft.Entry{Term: term, Index: index, Data: p.Data}
}

func (r *rig) apply(entries ...raft.Entry) *kv.ServerEffects {
	return r.step(&kv.Applied{Entries: entries})
}

// restore delivers a snapshot that the server must accept.
func (r *rig) restore(index raft.Index, state []byte) *kv.ServerEffects {
	r.t.Helper()
	out := r.step(&kv.Restored{Index: index, State: state})
	if out.Refused != "" {
		r.t.Fatalf("the server refused a valid snapshot at index %d: %v", index, out.Refused)
	}
	return out
}

func (r *rig) status() kv.ServerStatus {
	var st kv.ServerStatus
	r.s.Inspect(&st)
	return st
}

// value returns the value of key in the store.
func (r *rig) value(key string) string {
	for _, k := range r.status().Keys {
		if k.Key == key {
			return string(k.Value)
		}
	}
	return ""
}

func entry(index raft.Index, term raft.Term, c kv.Command) raft.Entry {
	return raft.Entry{Term: term, Index: index, Data: c.AppendTo(nil)}
}

func replies(out *kv.ServerEffects) []kv.Reply {
	var list []kv.Reply
	for _, r := range out.Replies {
		list = append(list, *r)
	}
	return list
}

func (r *rig) wantReplies(what string, got []kv.Reply, want ...kv.Reply) {
	r.t.Helper()
	if !slices.EqualFunc(got, want, func(a, b kv.Reply) bool {
		same := string(a.Value) == string(b.Value)
		a.Value, b.Value = nil, nil
		return same && string(a.AppendTo(nil)) == string(b.AppendTo(nil))
	}) {
		r.t.Errorf("%s: replies:\n got %s\nwant %s", what, describe(got), describe(want))
	}
}

// describe formats replies with their values as text.
func describe(list []kv.Reply) string {
	var texts []string
	for _, r := range list {
		texts = append(texts, strings.Replace(fmt.Sprintf("%+v", r), fmt.Sprint("Value:", r.Value), fmt.Sprintf("Value:%q", r.Value), 1))
	}
	return fmt.Sprint(texts)
}

func effects(out *kv.ServerEffects) string {
	return fmt.Sprintf("%d proposals, %d reads and the replies %s", len(out.Proposals), len(out.Reads), describe(replies(out)))
}

// performed returns out.Performed[i], which must exist.
func (r *rig) performed(out *kv.ServerEffects, i int) kv.Performed {
	r.t.Helper()
	if i >= len(out.Performed) {
		r.t.Fatalf("performed the operations %+v, want at least %d", out.Performed, i+1)
	}
	return out.Performed[i]
}

// serverState is a server's encoded state, with its status to explain a difference.
type serverState struct {
	encoded string
	status  kv.ServerStatus
}

func (r *rig) state() serverState { return serverState{string(r.s.AppendState(nil)), r.status()} }

func (r *rig) wantState(what string, want serverState) {
	r.t.Helper()
	if got := r.state(); got.encoded != want.encoded {
		r.t.Errorf("%s: the state differs (status fields %v):\n got %+v\nwant %+v\nencoded:\n got %q\nwant %q",
			what, litter.Differences(got.status, want.status), got.status, want.status, got.encoded, want.encoded)
	}
}

func (r *rig) wantValue(key, want string) {
	r.t.Helper()
	if got := r.value(key); got != want {
		r.t.Errorf("key %q holds %q, want %q", key, got, want)
	}
}

func put(key, value string) kv.Op { return kv.Op{Kind: kv.Put, Key: key, Value: value} }
func app(key, value string) kv.Op { return kv.Op{Kind: kv.Append, Key: key, Value: value} }
func get(key string) kv.Op        { return kv.Op{Kind: kv.Get, Key: key} }
