package servicetest

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// ExpectNoSecondEffect checks that retried operations from all parts of a short or long log don't take effect again.
func ExpectNoSecondEffect(r *lab.T) {
	expectNoSecondEffect(r, keepsRunning)

	const maxLength = 2
	for _, sequence := range sequences(logInterludes, maxLength) {
		retryWrites(newInterludeRun(r.Code.Server, noLogLimit), sequence)
	}
}

// ExpectNoSecondEffectAfterRestore is like [ExpectNoSecondEffect], but passes the server's state through a series of
// snapshots.
func ExpectNoSecondEffectAfterRestore(r *lab.T) {
	expectNoSecondEffect(r, restarts, catchesUp)

	const maxLength = 3
	for _, sequence := range sequences(slices.Concat(logInterludes, snapshotInterludes), maxLength) {
		retryWrites(newInterludeRun(r.Code.Server, everyEntry), sequence)
	}
}

func expectNoSecondEffect(r *lab.T, modes ...recoveryMode) {
	for _, g := range gaps {
		first, later := g.commands()
		h := newHistory()
		for _, command := range slices.Concat(first, later, []kv.Command{lastWrite}) {
			h.begin(command)
		}
		for _, mode := range modes {
			run := retryRun{code: r.Code.Server, mode: mode, gap: g, history: h}
			run.play(first, later)
		}
	}
}

// recoveryMode says what happens after the server offers a snapshot.
type recoveryMode int

const (
	keepsRunning recoveryMode = iota
	restarts                  // a new server restores the snapshot
	catchesUp                 // a lagging server restores the snapshot
)

var recoveryPhrases = [...]string{
	restarts:  ", restarting from each of its snapshots along the way",
	catchesUp: ", receiving some of these operations in another server's snapshots",
}

// gap is a series of writes between the first operations and their retries.
type gap struct {
	description string
	writes      int
	firstClient kv.ClientID
	clients     int // number of clients taking turns
	logLimit    int // higher for large states, which are slow to encode
}

// Clients 1 to 12 perform the first operations, and lastWriter overwrites their results.
const (
	lastWriter kv.ClientID = 13
	lastValue              = "last"
)

var lastWrite = kv.Command{Client: lastWriter, Seq: 1, Op: put("x", lastValue)}

var gaps = []gap{
	{description: "a few operations", logLimit: 100},
	{description: "a few operations and 1,200 more writes from C1", writes: 1200, firstClient: 1, clients: 1, logLimit: 2000},
	{description: "a few operations and 10,500 writes from three other clients", writes: 10_500, firstClient: 20, clients: 3, logLimit: 2000},
	{description: "a few operations and writes from 4,200 other clients", writes: 4200, firstClient: 20, clients: 4200, logLimit: 20_000},
}

// commands returns the first operations and the gap's writes. In first, each possible sequence of one or two operation
// kinds has its own client. All commands use key x, and each written value identifies its operation.
func (g gap) commands() (first, later []kv.Command) {
	seqs := map[kv.ClientID]uint64{}
	next := func(client kv.ClientID, kind kv.Kind) kv.Command {
		seqs[client]++
		command := kv.Command{Client: client, Seq: seqs[client], Op: kv.Op{Kind: kind, Key: "x"}}
		if kind != kv.Get {
			command.Op.Value = fmt.Sprintf("(C%d op %d)", uint32(client), command.Seq)
		}
		return command
	}

	kinds := []kv.Kind{kv.Append, kv.Put, kv.Get}
	var client kv.ClientID
	for _, kind := range kinds {
		client++
		first = append(first, next(client, kind))
		for _, second := range kinds {
			client++
			first = append(first, next(client, kind), next(client, second))
		}
	}
	for i := range g.writes {
		later = append(later, next(g.firstClient+kv.ClientID(i%g.clients), kinds[i%2]))
	}
	return first, later
}

// retryRun tests one gap in one recovery mode.
type retryRun struct {
	code kv.ServerImplementation
	mode recoveryMode
	gap  gap

	history history // of all the gap's commands

	server *spy.Service
	log    []raft.Entry
	term   raft.Term
}

func (r *retryRun) play(first, later []kv.Command) {
	r.server = spy.FreshService(r.code, r.gap.logLimit)
	r.commit(first...)
	r.commit(later...)
	r.commit(lastWrite)
	m := spy.Mismatch{
		Mistake: "a server did not perform a new operation",
		Had:     "applied " + r.gap.description + recoveryPhrases[r.mode],
		Got:     "an entry with a Put of x from a new client",
		Rule:    "A server must keep a separate sequence number for each client, no matter how many clients there are.",
	}
	m.Compare("key x", spy.Is("the value", r.server.Value("x"), lastValue))

	r.commit(first...)
	r.expectNoEffect("entries with retries of the first operations")
	var sample []kv.Command
	for part := range slices.Chunk(later, 25) {
		sample = append(sample, part[len(part)-1])
	}
	r.commit(sample...)
	r.expectNoEffect("entries with retries of some of the later operations")

	l := &fakeLeader{Service: r.server, term: r.term, last: raft.Index(len(r.log))}
	for _, command := range first {
		l.request(command, 2)
		r.history.expectTrueReplies(r.server.Replies, r.describe)
	}
	for _, h := range l.handles {
		l.step(&kv.Answered{Answer: raft.Answer{Handle: h, Outcome: raft.Lost}})
	}
	l.apply(l.proposed...)
	r.expectNoEffect("requests that retry the first operations, the answer Lost to each proposal, and then the proposed entries anyway")
	r.history.expectTrueReplies(r.server.Replies, r.describe)
}

// commit applies commands in batches, each starting with a new leader's no-op.
func (r *retryRun) commit(commands ...kv.Command) {
	const batchSize = 100
	r.log = slices.Grow(r.log, len(commands)+len(commands)/batchSize+1)
	for batch := range slices.Chunk(commands, batchSize) {
		r.term++
		before := len(r.log)
		r.addEntry(raft.EntryNoOp, nil)
		for _, command := range batch {
			r.addEntry(raft.EntryCommand, encode(command))
		}
		r.applyAfter(before)
		r.restoreOffer()
	}
}

func (r *retryRun) addEntry(kind raft.EntryKind, data []byte) {
	r.log = append(r.log, raft.Entry{Index: raft.Index(len(r.log) + 1), Term: r.term, Kind: kind, Data: data})
}

func (r *retryRun) applyAfter(index int) {
	if index < len(r.log) {
		r.server.Step(&kv.Applied{Entries: slices.Clip(r.log[index:])})
	}
}

// restoreOffer replaces the server with one that has restored its latest offer, unless the mode is keepsRunning.
func (r *retryRun) restoreOffer() {
	offers := r.server.Offers
	r.server.Offers = nil
	if r.mode == keepsRunning || len(offers) == 0 {
		return
	}

	offer := offers[len(offers)-1]
	r.server = spy.FreshService(r.code, r.gap.logLimit)
	const behind = 3 // up to the first of C2's two operations
	if r.mode == catchesUp && offer.Index > behind {
		r.server.Step(&kv.Applied{Entries: r.log[:behind:behind]})
		r.server.Offers = nil
	}
	r.server.Restore(offer)
	r.applyAfter(int(offer.Index))
}

func (r *retryRun) describe() string {
	return fmt.Sprintf("applied %s, and then a Put that sets x to %q%s", r.gap.description, lastValue, recoveryPhrases[r.mode])
}

func (r *retryRun) expectNoEffect(got string) {
	m := secondEffect(r.describe(), got)
	m.Compare("key x", spy.Is("the value", r.server.Value("x"), lastValue))
}

func secondEffect(had, got string) spy.Mismatch {
	return spy.Mismatch{
		Mistake: "a server performed an old operation again",
		Had:     had,
		Got:     got,
		Rule:    "A retry can arrive at any time, and sessions never expire in this exercise. So a server must keep every client's highest sequence number, in its snapshots too. The server must skip any write whose number isn't higher than its client's stored number.",
	}
}

// ExpectOneNumber checks that a client keeps an operation's sequence number through many timeouts or refusals. A server
// would treat a new number as a new operation, even if an earlier attempt had taken effect.
func ExpectOneNumber(r *lab.T) {
	const attempts = 120
	refuse := func(status kv.Status) func(*spy.Client) {
		return func(c *spy.Client) { c.Reply(c.Requests[len(c.Requests)-1], status, "") }
	}
	for _, failure := range []struct {
		got  string
		play func(*spy.Client)
	}{
		{"no reply", func(*spy.Client) {}},
		{"a reply with Status Lost", refuse(kv.Lost)},
		{"a reply with Status NotLeader", refuse(kv.NotLeader)},
	} {
		m := spy.Mismatch{
			Mistake: "a client changed the sequence number of an operation",
			Had:     "an outstanding Append whose first try got no reply",
			Got:     failure.got + " after each later try",
			Rule:    "The first try may have taken effect. So all tries of an operation must have the same sequence number, no matter how many tries there are.",
		}
		c := spy.FreshClient(r.Code.Client)
		c.Step(&kv.Invoke{Op: kv.Op{Kind: kv.Append, Key: "x", Value: "a"}})
		isRetrying := c.Wait()
		for isRetrying && len(c.Requests) < attempts {
			sent := len(c.Requests)
			m.Compare("a request", spy.Is("Seq", c.Requests[sent-1].Req.Seq, c.Requests[0].Req.Seq))
			failure.play(c)
			isRetrying = len(c.Requests) > sent || c.Wait()
		}
	}
}
