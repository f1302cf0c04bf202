package cluster

import (
	"encoding/binary"
	"fmt"
	"math"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/internal/liveness"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// never is later than any time of a run.
const never netsim.Time = math.MaxInt64

// Kinds of events beside those of netsim.
const (
	// KindAction is an action. The record's payload is the script.Action.
	KindAction = mark.KindAction
	// KindStart is the start of the run.
	KindStart = mark.KindStart
)

// World is servers and clients on a simulated network. It must not be copied: use
// Clone. It is used by one goroutine at a time.
type World struct {
	code  Code
	rules []string // the names of the rules of code
	cfg   script.Config
	opt   Options

	sim       *netsim.Sim
	servers   []server   // by ID-1, including servers that have left
	chunkPool *chunkPool // log chunks that their disks share
	// checkpoints are states of the service, for servers that restart.
	checkpoints   checkpoints
	clients       []client // by ID-1
	activeClients int      // number of active clients
	load          script.Load
	reads         kv.Reads // how Gets are answered from now on
	firedAppends  uint64   // number of Appends by "fire"; makes their values unique
	without       []string
	bugRule       string // the rule that the seeded bug switches off, or ""
	departures    []netsim.EventID
	evidence      []Note // of a recording; shared with clones
	differences   []Difference

	event  netsim.EventID // number of the last event
	digest uint64
	judge  *check.Judge
	obs    observer
	cloned bool // it has clones, which may be kept

	committed raft.Index // highest index that any server has applied

	changeRequests    []changeRequest // pending membership changes
	operatorRequests  raft.Handle     // number of the operator's requests to leaders
	leaderlessConfig  raft.Config     // the configuration while there is no leader: see config
	seenConfigChanges int             // last seen value of judge.Reconfigured

	liveness        liveness.Monitor
	everVoters      liveness.Set  // the servers that have been voters in any configuration
	committedAt     netsim.Time   // time of the last commit or read without the log
	longestPause    time.Duration // see LongestPause
	networkFull     bool          // the network has exceeded its capacity
	outOfMemory     bool          // the run has reached its memory limit: see limit.go
	nextMemoryCheck raft.Index    // commit index of the next check of that limit

	repliesToLose []script.LoseReply // these actions wait for a reply; shared with clones

	ruleWasOff  string // see noteRulesOff
	scriptState scriptState
	newestStore newestStore

	scratch
}

// scratch is memory that is reused from step to step and means nothing between
// steps: a clone gets its own.
type scratch struct {
	raftOut          raft.Effects
	serviceOut       kv.ServerEffects
	clientOut        kv.ClientEffects
	buf              []byte
	currentEvent     netsim.Event
	proposals        []raft.Proposal
	proposing        []raft.Proposal
	compacts         []raft.Compact
	queuedReads      []raft.Read
	restored         kv.ServerStatus
	lastAppend       *raft.AppendEntries // cache of digestToSend
	lastAppendDigest uint64
	cachedLogLength  logLength     // cache of hasLog
	storeKeys        []kv.KeyValue // cache of committedKeys, as of index storeAt
	storeAt          raft.Index
	livenessScratch  liveness.Cluster // see livenessCluster
	twinStates       [2][]byte        // see sameState

	evDeliver     raft.Deliver
	evTimer       raft.TimerFired
	evSaved       raft.Saved
	evPropose     raft.Propose
	evRead        raft.Read
	evRequest     kv.ServerDeliver
	evApplied     kv.Applied
	evAnswered    kv.Answered
	evInvoke      kv.Invoke
	evReply       kv.ClientDeliver
	evClientTimer kv.ClientTimerFired
}

// New makes a world and starts its servers and clients. It returns an error if
// the configuration is out of its limits or the code is not complete. A zero Latency, Timing or
// Keys selects the default, and a zero Workload selects no load.
func New(code Code, cfg script.Config, opt Options) (*World, error) {
	cfg = withDefaults(cfg)
	if code.Raft.New == nil || code.Server.New == nil || code.Client.New == nil {
		return nil, fmt.Errorf("the code of a run needs a Raft, a server and a client")
	}
	if err := cfg.Check(code.Known()); err != nil {
		return nil, err
	}
	hidden, err := code.ruleOf(cfg.Bug)
	if err != nil {
		return nil, err
	}
	w := &World{
		code: code, rules: code.RuleNames(), cfg: cfg, opt: opt,
		sim: netsim.New(cfg.Seed, script.MaxServers+script.MaxClients+1, netsim.Network{
			Latency: cfg.Latency, Loss: cfg.Loss, Duplicate: cfg.Duplicate, Reorder: cfg.Reorder, Disk: cfg.Disk,
			Bandwidth: cfg.Bandwidth,
		}),
		servers:   make([]server, cfg.Servers),
		chunkPool: new(chunkPool),
		load:      script.Load{Workload: cfg.Workload, Keys: cfg.Keys},
		without:   slices.Clone(cfg.Without),
		bugRule:   hidden,
		judge: check.New(check.Config{
			Servers: cfg.Servers, Bound: ProgressBound, KeepHistory: !opt.NoHistory, Sessions: cfg.Sessions, Window: cfg.Window,
			Judged: code.Judged,
		}),
		leaderlessConfig: raft.Config{Voters: script.FirstServers(cfg.Servers)},
	}
	if code.Playback != nil {
		w.sim.PlayBack()
		w.judge.Defer()
		w.judge.OmitOrders(code.Playback.Unordered)
	}
	w.obs = newObserver(w)
	w.judge.Patient(code.allowsSlowRepair(w.rulesOff()))
	w.noteRulesOff()
	w.setReads(cfg.Reads)
	w.digest = netsim.Mix(cfg.Seed, uint64(cfg.Servers))
	w.beginEvent(0, KindStart, 0, 0, 0)
	w.obs.started()
	for i := range w.servers {
		id := raft.ID(i + 1)
		w.servers[i] = server{id: id, node: serverNode(id)}
	}
	w.writeGiven()
	for i := range w.servers {
		if s := &w.servers[i]; code.Playback.Real() { // each process has its own start
			w.leaderlessConfig.Voters = code.Playback.Founders
			s.status.ID, s.offNetwork = s.id, standing(&w.leaderlessConfig, s.id) == Outside
		} else {
			w.start(s)
			w.endStickiness(s)
		}
	}
	w.setClients(cfg.Clients)
	w.updateLiveness()
	return w, nil
}

// Clone returns an independent world that continues in the same way. It does not inherit
// Options.Observe.
//
// Clone relies on the Clone methods of the machines. If one omits or shares state, the digests
// of the two worlds diverge; replay the journal instead. A machine whose Clone panics is stopped
// in the clone only, with a violation of the contract.
func (w *World) Clone() *World {
	w.cloned = true
	c := *w
	c.scratch = scratch{}
	c.opt.Observe = nil
	c.sim = w.sim.Clone()
	c.chunkPool = new(chunkPool) // only the original may append to the old chunks
	c.checkpoints = checkpoints{appliedEntries: w.checkpoints.appliedEntries, next: min(w.checkpoints.next, 1)}
	c.judge = w.judge.Clone()
	c.obs = w.obs.clone(&c)
	c.scriptState = w.scriptState.clone()
	c.without = slices.Clone(w.without)
	c.departures = slices.Clone(w.departures)
	c.differences = slices.Clone(w.differences)
	c.changeRequests = slices.Clone(w.changeRequests)
	c.servers = make([]server, len(w.servers))
	c.clients = make([]client, len(w.clients))
	failures := make([]string, len(w.servers)+len(w.clients))
	for i := range w.servers {
		c.servers[i], failures[i] = w.servers[i].clone()
	}
	for i := range w.clients {
		c.clients[i], failures[len(w.servers)+i] = w.clients[i].clone()
	}
	for i, text := range failures {
		switch {
		case text == "":
		case i < len(w.servers):
			c.fail(&c.servers[i], "%s", text)
		default:
			c.failClient(&c.clients[i-len(w.servers)], "%s", text)
		}
	}
	return &c
}

// Now is the virtual time.
func (w *World) Now() netsim.Time { return w.sim.Now() }

// Events returns the number of events so far, which is also the ID of the last one.
func (w *World) Events() netsim.EventID { return w.event }

// Digest returns a hash of the run so far: events, messages, disk writes and violations. Equal
// configurations, seeds and actions give equal digests on every platform.
func (w *World) Digest() uint64 {
	h := w.digest
	for _, v := range w.judge.Violations() {
		h = foldString(netsim.Fold(netsim.Fold(h, uint64(v.At)), uint64(v.Event)<<8^uint64(v.Server)), string(v.Property))
	}
	return h
}

// Config returns the initial configuration of the run. Actions do not change it.
func (w *World) Config() script.Config { return w.cfg }

// Judge is the judge of the run.
func (w *World) Judge() *check.Judge { return w.judge }

// Step makes the next event happen if it is due by limit, and reports whether
// there was one.
func (w *World) Step(limit netsim.Time) bool {
	if w.Triggering() {
		if limit < w.Now() {
			return false
		}
		w.runTrigger()
		return true
	}
	if w.outOfMemory || !w.sim.Next(limit, &w.currentEvent) {
		return false
	}
	w.execute()
	if len(w.scriptState.armed) > 0 {
		w.checkTriggers()
	}
	return true
}

// NextAt returns the earliest possible time of the next event.
func (w *World) NextAt() (netsim.Time, bool) {
	if w.Triggering() {
		return w.Now(), true
	}
	return w.sim.Peek()
}

// Choices appends all events that may happen next, regardless of their times.
func (w *World) Choices(buf []netsim.Choice) []netsim.Choice { return w.sim.Choices(buf) }

// Take makes one of the Choices happen now, without moving time. Triggered actions follow at once.
func (w *World) Take(c netsim.Choice) {
	w.sim.Take(c, &w.currentEvent)
	w.execute()
	for w.checkTriggers(); w.Triggering(); {
		w.runTrigger()
	}
}

// AppendState appends a canonical encoding of the state that affects later events. It omits the
// time, event numbers, and the state of the judge and the observer.
func (w *World) AppendState(b []byte) []byte {
	for i := range w.servers {
		b = w.servers[i].appendState(b)
	}
	b = binary.AppendUvarint(b, uint64(len(w.clients)))
	for i := range w.clients {
		b = w.clients[i].appendState(b)
	}
	b = binary.AppendUvarint(b, uint64(w.activeClients))
	b = binary.AppendUvarint(b, w.firedAppends)
	b = binary.AppendUvarint(b, uint64(w.load.Keys))
	b = append(append(b, w.load.Workload...), byte(w.reads)) // this byte is not a letter, so it ends the name
	b = w.sim.AppendState(b)
	if len(w.changeRequests) > 0 || w.operatorRequests > 0 {
		b = binary.AppendUvarint(b, uint64(w.operatorRequests))
		for i := range w.changeRequests {
			if r := &w.changeRequests[i]; !r.closed {
				b = r.appendState(b)
			}
		}
	}
	for _, a := range w.repliesToLose {
		b = fmt.Appendln(b, a)
	}
	return w.scriptState.appendState(b)
}

// beginEvent begins an event: it numbers the event, informs the judge and updates the digest.
func (w *World) beginEvent(at netsim.Time, kind netsim.Kind, node, peer netsim.NodeID, what uint64) {
	w.event++
	w.judge.At(at, w.event)
	h := netsim.Fold(w.digest, uint64(at)^uint64(kind)<<56)
	w.digest = netsim.Fold(h, what^uint64(node)<<48^uint64(peer)<<40)
}

// execute carries out the event that the simulation yielded. If the machine at which it
// happens panics, that machine is stopped.
func (w *World) execute() {
	defer w.recoverEvent()
	w.executeCurrent()
}

// run carries out events until none is due by limit, and then returns true. It returns false
// after a new violation, the event last, or a panic of a machine. It is faster than repeated
// Steps, because it defers only one call. It does not watch the facts of "when".
func (w *World) run(limit netsim.Time, violations int, last netsim.EventID) bool {
	defer w.recoverEvent()
	for !w.outOfMemory && w.sim.Next(limit, &w.currentEvent) {
		w.executeCurrent()
		if len(w.judge.Violations()) > violations || w.event >= last {
			return false
		}
	}
	return true
}

// recoverEvent recovers from a panic and stops the machine of the current event.
func (w *World) recoverEvent() {
	r := recover()
	if r == nil {
		return
	}
	if n := w.currentEvent.Node; n <= script.MaxServers {
		w.fail(&w.servers[n-1], "%s", panicText(r))
	} else {
		w.failClient(w.client(n), "%s", panicText(r))
	}
	w.concludeEvent()
}

// executeCurrent carries out the current event. The caller must defer recoverEvent.
func (w *World) executeCurrent() {
	ev := &w.currentEvent
	if ev.Kind == netsim.Delivery && ev.Node <= script.MaxServers && !w.servers[ev.Node-1].up {
		ev.Lose(netsim.LostDown, w.sim.Now())
	}
	if w.cloned && w.event%recordsInChunk == 0 && w.opt.Trace >= 0 {
		w.renewEffects()
	}
	w.beginEvent(w.sim.Now(), ev.Kind, ev.Node, ev.Peer, ev.Key^ev.Digest)
	w.obs.event(ev)
	if w.opt.VerifyMessages && ev.Kind == netsim.Delivery {
		w.verifyMessage(ev)
	}
	w.dispatch(ev)
	if len(w.changeRequests) > 0 || w.seenConfigChanges != w.judge.Reconfigured() || w.obs.violations < len(w.judge.Violations()) {
		w.concludeEvent()
	}
}

// concludeEvent handles the membership changes and violations that an event caused.
func (w *World) concludeEvent() {
	if len(w.changeRequests) > 0 {
		w.finishChanges()
	}
	if w.seenConfigChanges != w.judge.Reconfigured() {
		w.handleNewConfig()
	}
	w.obs.judged()
}

// renewEffects makes the next messages share an allocation with few others. Effects put up to a
// thousand messages into one, and each message that a clone refers to keeps all of them in
// memory.
func (w *World) renewEffects() {
	w.raftOut, w.serviceOut, w.clientOut = raft.Effects{}, kv.ServerEffects{}, kv.ClientEffects{}
}

// dispatch passes an event to its machine.
func (w *World) dispatch(ev *netsim.Event) {
	switch ev.Kind {
	case netsim.Delivery:
		w.deliver(ev)
	case netsim.Lost:
		w.obs.messageLost(ev)
	case netsim.Timer:
		switch {
		case ev.Node <= script.MaxServers:
			s := &w.servers[ev.Node-1]
			w.evTimer.Key, w.evTimer.DiskFull = raft.TimerKey(ev.Key), w.sim.Full(s.node)
			s.lastTimeout = ev.Waited
			w.driveRaft(s, &w.evTimer)
		case ev.Node == operator:
			w.retryRequests()
		default:
			w.evClientTimer.Key = int(ev.Key)
			w.driveClient(w.client(ev.Node), &w.evClientTimer)
		}
	case netsim.Written:
		if w.liveness.Written(ev.Node) {
			w.updateLiveness()
		}
		w.makeDurable(&w.servers[ev.Node-1], raft.SaveSeq(ev.Key))
	}
}

// verifyMessage reports a violation if a message was modified after it was sent.
func (w *World) verifyMessage(ev *netsim.Event) {
	if w.digestOf(ev.Payload) != ev.Digest {
		w.judge.Report(check.Violation{
			Property: check.Contract, At: w.sim.Now(), Event: w.event, Server: endpoint(ev.Peer).Server,
			Text: fmt.Sprintf("a message of %s to %s was modified after it was sent", endpoint(ev.Peer), endpoint(ev.Node)),
		})
	}
}

func (w *World) deliver(ev *netsim.Event) {
	from := raft.ID(ev.Peer)
	if ev.Node > script.MaxServers {
		if reply, ok := ev.Payload.(*kv.Reply); ok {
			c := w.client(ev.Node)
			if reply.Status != kv.OK && w.refusedVia(c, reply) {
				return
			}
			w.evReply.From, w.evReply.Reply = from, reply
			w.obs.replied(c, from, reply)
			w.driveClient(c, &w.evReply)
		}
		return
	}
	s := &w.servers[ev.Node-1]
	// The first two cases cover most messages. Testing for a concrete type is much faster than
	// testing for an interface.
	switch m := ev.Payload.(type) {
	case *raft.AppendEntries:
		w.deliverRaft(s, from, m)
	case *raft.AppendEntriesReply:
		w.deliverRaft(s, from, m)
	case *kv.Request:
		if w.code.Playback != nil { // the node's player has all steps of the server
			w.driveRaft(s, &w.evTimer)
			return
		}
		w.evRequest.Req = m
		w.driveServer(s, &w.evRequest)
	case raft.Message:
		w.deliverRaft(s, from, m)
	}
}

// deliverRaft delivers a Raft message to a node.
func (w *World) deliverRaft(s *server, from raft.ID, m raft.Message) {
	w.evDeliver.From, w.evDeliver.Msg, w.evDeliver.DiskFull = from, m, w.sim.Full(s.node)
	w.evDeliver.DiskSlow = w.sim.WriteLasts(s.node, w.cfg.Timing.Heartbeat)
	w.obs.delivering(s, from, m)
	if w.cfg.Bandwidth != 0 {
		w.receiveLimited(s)
	} else {
		w.driveRaft(s, &w.evDeliver)
	}
	w.obs.delivered(s, from, m)
}

// serverIDs returns the IDs of all servers on the network.
func (w *World) serverIDs() []raft.ID {
	ids := make([]raft.ID, 0, len(w.servers))
	for i := range w.servers {
		if s := &w.servers[i]; !s.offNetwork {
			ids = append(ids, s.id)
		}
	}
	return ids
}

// leader returns the server that leads the highest term, or nil.
func (w *World) leader() *server {
	var best *server
	for i := range w.servers {
		s := &w.servers[i]
		if s.up && s.status.Role == raft.Leader && (best == nil || s.status.Term > best.status.Term) {
			best = s
		}
	}
	return best
}
