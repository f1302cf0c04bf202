package cluster

import (
	"cmp"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Execution is the outcome of a client's command on the first server that applied its entry. It is
// immutable.
type Execution struct {
	kv.Command
	Index raft.Index
	Term  raft.Term
	// First is the index of an earlier entry with the same write, or 0.
	First raft.Index
	// Skipped means that the command had no effect: it was a duplicate, or its session had ended.
	Skipped bool
	Expired bool // it was skipped because the server had no session for it
	Swapped bool // the result of a CompareAndSwap
}

// Wrote reports whether the command set or extended a value.
func (e *Execution) Wrote() bool {
	return e.Op.Kind.Writes() && !e.Skipped && (e.Op.Kind != kv.CompareAndSwap || e.Swapped)
}

// Doubled reports whether this was a repeated write that wasn't skipped.
func (e *Execution) Doubled() bool { return e.First != 0 && !e.Skipped }

// ServiceView shows which operations produced the service's values. It requires Options.Narrate.
type ServiceView struct {
	// Executions lists at least the last 256 commands, in index order. Repeats does the same for commands whose First
	// is set.
	Executions, Repeats []*Execution
	// Duplicate is the most recent duplicate write.
	Duplicate DuplicateView

	hasSwaps bool // a CompareAndSwap was executed; if not, AnswersSwap skips its search
}

// DuplicateView describes a duplicate write that reached a server.
type DuplicateView struct {
	At     netsim.Time
	Server raft.ID
	// Of is nil if there was no duplicate. If the server answered a request from its session
	// table, Answered is set, and Of is the original. Otherwise Of is the repeated entry.
	Of       *Execution
	Answered bool
}

// executionsKept is small because every retained clone holds up to twice this many.
const executionsKept = 256

// clone returns a copy that shares the lists, which only grow.
func (v ServiceView) clone() ServiceView {
	v.Executions = slices.Clip(v.Executions)
	v.Repeats = slices.Clip(v.Repeats)
	return v
}

// Find returns the latest execution of an operation that was not skipped, or nil.
func (v *ServiceView) Find(client kv.ClientID, seq uint64) *Execution {
	for _, e := range slices.Backward(v.Executions) {
		if e.Client == client && e.Seq == seq && !e.Skipped {
			return e
		}
	}
	return nil
}

// executions records how the services handled recent commands. Clones and views share its lists.
type executions struct {
	service    ServiceView
	deviations [script.MaxServers][]*Execution // indexed by ID-1; see ServerView.Outcome
}

// recordFirst records a command if s is the first server to apply it. entries is the batch being applied.
func (x *executions) recordFirst(sys *system, s *server, p *kv.Performed, entries []raft.Entry) {
	if p.Index <= sys.committed || len(entries) == 0 {
		return
	}
	position := p.Index - entries[0].Index // unsigned, so an earlier index is out of range too
	if position >= raft.Index(len(entries)) {
		return
	}
	entry := &entries[position]
	command, err := kv.DecodeCommand(entry.Data)
	if err != nil {
		return // the service may use its own encoding
	}

	e := &Execution{Command: command, Index: entry.Index, Term: entry.Term, Skipped: p.Duplicate || p.Expired, Expired: p.Expired, Swapped: p.Swapped}
	x.service.Executions = appendRecent(x.service.Executions, e)
	x.service.hasSwaps = x.service.hasSwaps || e.Op.Kind == kv.CompareAndSwap
	if !e.Op.Kind.Writes() || p.Expired {
		return
	}

	// The checkers recognise a retry even if it has a new sequence number.
	if first := sys.judge.FirstEntry(e.Client, e.Seq); first != 0 && first < e.Index {
		e.First = first
		x.service.Repeats = appendRecent(x.service.Repeats, e)
		x.service.Duplicate = DuplicateView{At: sys.sim.Now(), Server: s.id, Of: e}
	}
}

// recordDeviation notes when s handles an entry differently from the first server that applied it, which
// happens if their session tables differ.
func (x *executions) recordDeviation(s *server, p *kv.Performed) {
	first := cmp.Or(executionAt(x.service.Repeats, p.Index), executionAt(x.service.Executions, p.Index))
	skipped := p.Duplicate || p.Expired
	if first == nil || (first.Skipped == skipped && first.Expired == p.Expired) {
		return
	}
	own := *first
	own.Skipped = skipped
	own.Expired = p.Expired
	x.deviations[s.id-1] = appendRecent(slices.Clip(x.deviations[s.id-1]), &own) // clones share the list
}

// forget drops a restarting server's deviations, because it will reapply its entries.
func (x *executions) forget(id raft.ID) { x.deviations[id-1] = nil }

// recordCachedReply records a reply served from the session table.
func (x *executions) recordCachedReply(s *server, r *kv.Reply, now netsim.Time) {
	if e := x.service.Find(r.Client, r.Seq); e != nil {
		x.service.Duplicate = DuplicateView{At: now, Server: s.id, Of: e, Answered: true}
	}
}

// executionAt returns the element of a sorted list with the given index, or nil.
func executionAt(list []*Execution, index raft.Index) *Execution {
	if i, found := slices.BinarySearchFunc(list, index, byIndex); found {
		return list[i]
	}
	return nil
}

func byIndex(e *Execution, index raft.Index) int { return cmp.Compare(e.Index, index) }

// appendRecent appends e, keeping at least the last executionsKept elements. It evicts older elements by copying the
// list, because clones and views share it.
func appendRecent(list []*Execution, e *Execution) []*Execution {
	if len(list) == 2*executionsKept {
		list = slices.Clone(list[executionsKept:])
	}
	return append(list, e)
}
