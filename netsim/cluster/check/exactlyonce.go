package check

import (
	"cmp"
	"fmt"
	"slices"
	"sort"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// Exactly once (section 8; dissertation 6.3): a client retries a write if it gets no reply, so the log
// can contain the write several times. It must still take effect only once. Each server reports the
// commands that it executes or skips, and the judge checks these rules:
//
//   - Between its start and its crash, a server executes each write at most once. A Get may be executed
//     again, because it changes nothing.
//   - If a client has only one operation outstanding at a time, a server executes its writes in their
//     order.
//   - A server skips a command as a duplicate only if it has executed that operation.
//   - If a client gets the result of a write, the write has been executed.
//
// The judge numbers the operations of each client itself, and does not trust the client's sequence
// numbers. Suppose that C1 sends an Append with sequence number 4, and by mistake retries it with
// number 5. To the servers these are two operations. The judge has seen only one invocation, so it
// reports the second execution.
//
// A server's reports may be false, so the judge also compares the server's keys and values with the
// model.
//
// Not detected: false reports until the next such comparison, and commands that the judge cannot
// decode.

// client is the judge's record of a client.
type client struct {
	operations uint32 // number of invoked operations; they are numbered from 1
	// ops has the outstanding operations, in no order. A finished operation stays until a new one takes
	// its place. The length is at most the window, which is the number of operations that a client may
	// have outstanding.
	ops          []operation
	seqs         table[sequence] // the operation of each sequence number, in increasing order of seq
	identityUpTo uint64          // the sequence numbers from 1 to this one equal the numbers of their operations
	executed     doneSet         // operations that the model has executed
	// firstCommands has the log index at which each operation was first applied, in increasing order. It
	// shows which operations a snapshot includes.
	firstCommands   table[firstCommand]
	inFirstCommands doneSet // the operations in firstCommands
	unappliedWrites []unappliedWrite
	// abandoned has the operations that the client gave up; it only grows. lowestAwaited is the sequence
	// number below which the client waits for no operation, as of the applied commands.
	abandoned     []uint32
	lowestAwaited uint64

	wait clientWait // see clients.go
}

// operation is an invoked operation.
type operation struct {
	number  uint32
	kind    kv.Kind
	open    bool // it has no result yet
	stopped bool // its client has stopped, so no result will come
	// requested is true once the client has sent a request. The latest one has the number
	// seq. command is the hash of its encoded command, and session its session.
	requested bool
	seq       uint64
	command   uint64
	session   raft.Index
	key       int
	value     string
	// old is the value that a CompareAndSwap expects, and swapped its result in the model.
	old      string
	swapped  bool
	callTick uint64
	callAt   netsim.Time
	// appliedTick and appliedAt are the tick and the time of its first application, or 0.
	appliedTick uint64
	appliedAt   netsim.Time
	// valueAtCall is the value of a read's key at the invocation. valuesAtApply contains its value when
	// commands of this read were applied.
	valueAtCall   digest
	valuesAtApply [3]digest
	applyCount    uint8
}

// firstCommand records that the first command of an operation is at an index. For clients with
// one outstanding operation at a time, no command of a later operation precedes it.
type firstCommand struct {
	at     int
	number uint32
}

// sequence records the operation of a sequence number.
type sequence struct {
	seq    uint64
	number uint32
}

// unappliedWrite is a write that returned before the model executed it.
type unappliedWrite struct {
	number    uint32
	op        kv.Op
	at        netsim.Time
	event     netsim.EventID
	appliedBy uint32 // set of the servers that had applied it
}

func (c *client) clone() client {
	d := *c
	d.ops = append([]operation(nil), c.ops...)
	d.executed, d.inFirstCommands = c.executed.clone(), c.inFirstCommands.clone()
	d.seqs = tableClone(&c.seqs)
	d.firstCommands = tableClone(&c.firstCommands)
	d.abandoned = slices.Clip(c.abandoned)
	d.unappliedWrites = append([]unappliedWrite(nil), c.unappliedWrites...)
	return d
}

// removeUnapplied removes an operation from unappliedWrites, and reports whether it was there.
func (c *client) removeUnapplied(number uint32) bool {
	for k := range c.unappliedWrites {
		if c.unappliedWrites[k].number == number {
			c.unappliedWrites = append(c.unappliedWrites[:k], c.unappliedWrites[k+1:]...)
			return true
		}
	}
	return false
}

// numberOf returns the number of the operation with a sequence number, or 0.
func (c *client) numberOf(seq uint64) uint32 {
	if seq-1 < c.identityUpTo { // 0 wraps around
		return uint32(seq)
	}
	return c.lookUpNumber(seq)
}

// lookUpNumber implements numberOf for sequence numbers that differ from the number of their operation.
func (c *client) lookUpNumber(seq uint64) uint32 {
	n := c.seqs.n
	if n == 0 {
		return 0
	}
	if last := tableRef(&c.seqs, n-1); last.seq <= seq {
		if last.seq == seq {
			return last.number
		}
		return 0
	}
	if n > 1 {
		// Followers usually execute the operation before the current one.
		if s := tableRef(&c.seqs, n-2); s.seq == seq {
			return s.number
		}
	}
	// A restarted server executes its whole log again. Sequence numbers usually increase
	// by one.
	if k := seq - tableRef(&c.seqs, 0).seq; k < uint64(n) && tableRef(&c.seqs, int(k)).seq == seq {
		return tableRef(&c.seqs, int(k)).number
	}
	if k, ok := c.findSeq(seq); ok {
		return tableRef(&c.seqs, k).number
	}
	return 0
}

func (c *client) findSeq(seq uint64) (int, bool) {
	return sort.Find(c.seqs.n, func(k int) int { return cmp.Compare(seq, tableRef(&c.seqs, k).seq) })
}

// operationName names an operation in a violation by its client and its content, as in: C2's append "z"
// "2.7 ". It omits the sequence number, which would confuse a reader: a registration takes a sequence
// number too, so the write of "2.7 " need not have number 7. String searches the history, so it runs
// only if the text is needed.
type operationName struct {
	judge  *Judge
	client kv.ClientID
	number uint32
}

func (m operationName) String() string {
	j, owner := m.judge, fmt.Sprintf("%v's ", displayName(m.client))
	if o := j.clients[m.client-1].operationByNumber(m.number); o != nil {
		return owner + opText(j.opOf(o))
	}
	for k := j.history.n - 1; k >= 0; k-- {
		if r := tableRef(&j.history, k); r.client == m.client && r.number == m.number {
			return owner + opText(j.op(r))
		}
	}
	return owner + "earlier operation"
}

// assignSeq assigns a new sequence number to an operation.
func (c *client) assignSeq(seq uint64, number uint32) {
	at := c.seqs.n
	if at > 0 && tableRef(&c.seqs, at-1).seq > seq {
		at, _ = c.findSeq(seq)
	}
	tableAdd(&c.seqs, sequence{seq, number})
	for k := c.seqs.n - 1; k > at; k-- {
		tableSet(&c.seqs, k, tableGet(&c.seqs, k-1))
		tableSet(&c.seqs, k-1, sequence{seq, number})
	}
}

// equalsOp reports whether op equals an invoked operation.
func (j *Judge) equalsOp(o *operation, op *kv.Op) bool {
	return op.Kind == o.kind && op.Value == o.value && op.Old == o.old && op.Key == j.model.keys[o.key].name
}

// opOf returns the invoked operation as a kv.Op.
func (j *Judge) opOf(o *operation) kv.Op {
	return kv.Op{Kind: o.kind, Key: j.model.keys[o.key].name, Value: o.value, Old: o.old}
}

// operationByNumber returns the operation with a number if it is still in ops, or nil.
func (c *client) operationByNumber(number uint32) *operation {
	for k := range c.ops {
		if o := &c.ops[k]; o.number == number {
			return o
		}
	}
	return nil
}

// last returns the latest operation.
func (c *client) last() *operation { return c.operationByNumber(c.operations) }

// hasOutstanding reports whether the client has an outstanding operation.
func (c *client) hasOutstanding() bool {
	return slices.ContainsFunc(c.ops, func(o operation) bool { return o.open })
}

// matchingOperation returns the outstanding operation to which a request with a new sequence number
// belongs, or nil. If several operations equal op, it prefers those without a request so far, and among
// them the oldest.
func (j *Judge) matchingOperation(c *client, op *kv.Op) (found *operation) {
	for k := range c.ops {
		o := &c.ops[k]
		switch {
		case !o.open || !j.equalsOp(o, op):
		case found == nil, !o.requested && found.requested, o.requested == found.requested && o.number < found.number:
			found = o
		}
	}
	return found
}

// Requested records that a client sends a request.
func (j *Judge) Requested(id kv.ClientID, to raft.ID, r *kv.Request) {
	c := j.client(id)
	if c == nil || r == nil {
		return
	}
	if len(c.ops) == 1 && r.Client == id && j.isFirstRequest(c, r) {
		o := &c.ops[0]
		tableAdd(&c.seqs, sequence{r.Seq, o.number})
		if r.Seq == c.identityUpTo+1 && r.Seq == uint64(o.number) {
			c.identityUpTo++
		}
		j.recordRequest(o, r)
		return
	}
	j.requestedAgain(c, id, to, r)
}

// isFirstRequest reports whether a request is the first one of the client's only operation, with
// a new sequence number. This is the most common case.
func (j *Judge) isFirstRequest(c *client, r *kv.Request) bool {
	o, n := &c.ops[0], c.seqs.n
	return o.open && !o.requested && (n == 0 || tableRef(&c.seqs, n-1).seq < r.Seq) && j.equalsOp(o, &r.Op)
}

// recordRequest records the latest request of an operation.
func (j *Judge) recordRequest(o *operation, r *kv.Request) {
	j.scratch = r.Command.AppendTo(j.scratch[:0])
	o.requested, o.seq, o.session, o.command = true, r.Seq, r.Session, hashBytes(j.scratch)
}

// requestedAgain handles the requests that Requested has no fast path for. Most of them are retries,
// which need no record.
func (j *Judge) requestedAgain(c *client, id kv.ClientID, to raft.ID, r *kv.Request) {
	if r.Client == id && c.operations > 0 {
		if r.Op.Kind == kv.Register {
			return // an internal operation of the client, which changes no value
		}
		for k := range c.ops {
			if o := &c.ops[k]; o.requested && o.seq == r.Seq && j.equalsOp(o, &r.Op) {
				return
			}
		}
	}
	j.checkChangedRequest(c, id, to, r)
}

// checkChangedRequest checks a request that is no plain retry. The request must contain an operation
// that the client was asked to perform, and a sequence number that stands for no other operation.
func (j *Judge) checkChangedRequest(c *client, id kv.ClientID, to raft.ID, r *kv.Request) {
	if r.Client != id {
		j.fail(Contract, raft.None, "%v sent a request in the name of %v", id, r.Client)
		return
	}
	if c.operations == 0 {
		j.fail(Contract, raft.None, "%v sent a request to %v before it was asked for anything", id, to)
		return
	}
	if r.Op.Kind == kv.Register {
		return // an internal operation of the client, which changes no value
	}
	for k := range c.ops {
		if o := &c.ops[k]; o.requested && o.seq == r.Seq {
			if !j.equalsOp(o, &r.Op) {
				j.fail(ExactlyOnce, raft.None, "%v sent %q under sequence number %d, which stands for %q", id, r.Op, r.Seq, j.opOf(o))
			}
			return
		}
	}
	number := c.numberOf(r.Seq)
	o := c.operationByNumber(number)
	if number == 0 {
		o = j.matchingOperation(c, &r.Op)
	}
	switch {
	case number != 0 && o == nil:
		if again := j.matchingOperation(c, &r.Op); again != nil {
			j.fail(ExactlyOnce, raft.None, "%v uses sequence number %d of an earlier operation again for %s", id, r.Seq, opText(j.opOf(again)))
		}
		return
	case number == 0 && !c.hasOutstanding():
		j.fail(Contract, raft.None, "%v sent a new request, sequence number %d, with no operation outstanding", id, r.Seq)
		return
	case o == nil || !j.equalsOp(o, &r.Op):
		if o == nil {
			o = c.last()
		}
		j.fail(ExactlyOnce, raft.None, "%v sent %q, but it was asked for %q", id, r.Op, j.opOf(o))
		return
	case number == 0:
		c.assignSeq(r.Seq, o.number)
	}
	j.recordRequest(o, r)
}

// Performed records a server's report that it applied a command.
func (j *Judge) Performed(id raft.ID, p *kv.Performed) {
	s := j.server(id)
	if s == nil || p == nil {
		return
	}
	if p.Client < 1 || uint64(p.Client) > uint64(len(j.clients)) || j.clients[p.Client-1].operations == 0 {
		return // the command belongs to no client of this run
	}
	if j.cfg.Sessions > 0 && !j.inSession(id, p) || p.Kind == kv.Register || p.Kind == kv.Expire {
		return
	}
	c := &j.clients[p.Client-1]
	number := c.numberOf(p.Seq)
	if number != 0 && !p.Duplicate && int(p.Client) <= len(s.performed) && number == s.performed[p.Client-1].max+1 {
		s.performed[p.Client-1].max = number // the next operation, as in most cases
		return
	}
	j.checkPerformedOutOfOrder(id, s, c, number, p)
}

// checkPerformedOutOfOrder checks a performed command that is not the client's next one.
func (j *Judge) checkPerformedOutOfOrder(id raft.ID, s *server, c *client, number uint32, p *kv.Performed) {
	if number == 0 {
		j.fail(ExactlyOnce, id, "%v performed, at index %d, a command of %v with sequence number %d, which it never sent", id, p.Index, p.Client, p.Seq).locate(p.Index)
		return
	}
	for int(p.Client) > len(s.performed) {
		s.performed = append(s.performed, doneSet{})
	}
	done := &s.performed[p.Client-1]
	kind := p.Kind
	if o := c.operationByNumber(number); o != nil {
		kind = o.kind
	}
	op, latest := operationName{j, p.Client, number}, operationName{j, p.Client, done.max}
	switch {
	case p.Duplicate && !done.has(number) && !slices.Contains(c.abandoned, number):
		j.fail(ExactlyOnce, id, "%v skipped %v at index %d as a duplicate, but it never performed it", id, op, p.Index).locate(p.Index)
	case p.Duplicate:
	case !done.has(number):
		done.add(number, j.cfg.Window > 1)
	case kind == kv.Get:
	case number == done.max || j.cfg.Window > 1:
		j.citeFirstCommand(op, j.fail(ExactlyOnce, id, "%v performed %v again at index %d", id, op, p.Index).locate(p.Index))
	default:
		j.citeFirstCommand(latest, j.fail(ExactlyOnce, id, "%v performed %v at index %d, after %v", id, op, p.Index, latest).locate(p.Index))
	}
}

// citeFirstCommand adds the first application of an operation to a violation, if there was
// one.
func (j *Judge) citeFirstCommand(op operationName, v *Violation) {
	if v == nil {
		return
	}
	c := &j.clients[op.client-1]
	for k := range c.firstCommands.n {
		if r := tableRef(&c.firstCommands, k); r.number == op.number {
			v.cite(tableGet(&j.firstAppliedAt, r.at-1), "%v was the first to apply the entry at index %d, which holds %v", j.appliedFirst(r.at).by, r.at, op)
		}
	}
}

// FirstEntry returns the index of the first applied entry with an operation, or 0. The operation may
// have had another sequence number there.
func (j *Judge) FirstEntry(id kv.ClientID, seq uint64) raft.Index {
	if id < 1 || uint64(id) > uint64(len(j.clients)) {
		return 0
	}
	c := &j.clients[id-1]
	number := c.numberOf(seq)
	for k := c.firstCommands.n - 1; k >= 0 && number != 0; k-- {
		if r := tableRef(&c.firstCommands, k); r.number == number {
			return raft.Index(r.at)
		}
	}
	return 0
}

// Store compares the store of a server with the model, if both have applied the same
// entries. Its cost is proportional to the size of the store.
func (j *Judge) Store(id raft.ID, st *kv.ServerStatus) {
	if s := j.server(id); s == nil || st == nil || !s.up ||
		st.Applied != raft.Index(j.committed.n) || s.applied != st.Applied || j.model.unknownEffect || j.model.storesMayDiffer {
		return
	}
	filled := 0
	for k := range st.Keys {
		kv := &st.Keys[k]
		if len(kv.Value) == 0 {
			continue
		}
		filled++
		at, ok := j.model.names[kv.Key]
		if !ok {
			j.fail(ExactlyOnce, id, "%v holds %s for key %q at index %d, which nobody wrote", id, valueText(kv.Value, uint64(len(kv.Value))), kv.Key, st.Applied)
			continue
		}
		got, want := j.digest(at, kv.Value), j.model.keys[at].val.digest()
		if got != want {
			held, due := valueText(kv.Value, got.n), valueText([]byte(j.model.keys[at].last), want.n)
			if held == due {
				due = "another value of this length and end"
			}
			j.fail(ExactlyOnce, id, "%v holds %s for key %q at index %d; performing each operation of the log once gives %s", id, held, kv.Key, st.Applied, due)
		}
	}
	for k := range j.model.keys {
		if j.model.keys[k].val.n > 0 {
			filled--
		}
	}
	if filled < 0 {
		j.fail(ExactlyOnce, id, "%v lacks %s at index %d that the committed operations wrote", id, words.Count(-filled, "key"), st.Applied)
	}
}

// valueText describes a value by its size and its last bytes.
func valueText(end []byte, size uint64) string {
	const most = 40
	switch end = end[max(len(end)-most, 0):]; {
	case uint64(len(end)) == size:
		return fmt.Sprintf("%q", end)
	case len(end) == 0:
		return "a value of " + words.Count(size, "byte")
	}
	return fmt.Sprintf("a value of %s that ends in %q", words.Count(size, "byte"), end)
}

// appendLostWrites appends a violation for each acknowledged write that no server ever applied.
func (j *Judge) appendLostWrites(vs []Violation) []Violation {
	if j.model.unknownEffect {
		return vs
	}
	for k := range j.clients {
		for _, m := range j.clients[k].unappliedWrites {
			if len(vs) >= MaxViolations {
				return vs
			}
			vs = append(vs, j.withBrokenAssumptions(Violation{
				Property: ExactlyOnce, At: m.at, Event: m.event,
				Text: fmt.Sprintf("%v was told that %s is done, %s", displayName(kv.ClientID(k+1)), opText(m.op), j.missingWriteText(m.appliedBy, "no server ever applied it")),
			}))
		}
	}
	return vs
}
