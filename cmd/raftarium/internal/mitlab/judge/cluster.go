package judge

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// cluster tracks one Raft group's servers and messages as the tape is read. It checks no rules. It gets each event
// first, so the other components see it with the current event already applied.
type cluster struct {
	size    int
	servers [tape.MaxServers]server
	sent    []*tape.Event // Send events, indexed by message number
	// highestReceived holds the highest index in any request that a server has answered for a term, except for requests
	// that visibly left its log unchanged.
	highestReceived map[serverTerm]int

	single             bool // the server has no Raft
	sawUnreadableReply bool // a reply to a known RPC had no readable result

	// These three cover the whole tape, including events not yet checked.
	sawUnknownRPC  bool            // the probe didn't understand some RPC between servers
	sawRequestVote bool            // some request is definitely a RequestVote
	partial        *partialReplies // nil if every success reply acknowledges its whole request
}

// newCluster returns the initial state for a tape.
func newCluster(events []tape.Event) *cluster {
	c := &cluster{highestReceived: map[serverTerm]int{}}
	for i := range events {
		if m := events[i].Message; m != nil {
			c.sawUnknownRPC = c.sawUnknownRPC || m.RPC == tape.Other
			c.sawRequestVote = c.sawRequestVote || m.RPC == tape.RequestVote
		}
	}
	return c
}

// onBoot handles a server starting or restarting.
func (c *cluster) onBoot(e *tape.Event) {
	c.size = e.N
	s := &c.servers[e.Server]
	s.boot = e
	s.saveCrashBeforeBoot = s.saveCrash
	s.saveCrash = nil
	s.down = false

	s.stateBeforeCrash = s.state
	s.logBeforeCrash = s.log
	s.state = nil
	s.log = tape.Log{}
	s.outdated = nil
}

func (c *cluster) onCrash(e *tape.Event) { c.servers[e.Server].down = true }

func (c *cluster) onRemark(e *tape.Event) {
	switch {
	case e.Text == job.SingleRemark:
		c.single = true
	case strings.HasPrefix(e.Text, job.OutdatedRemark):
		c.servers[e.Server].outdated = e
	case e.Text == job.UpToDateRemark:
		c.servers[e.Server].outdated = nil
	case strings.HasPrefix(e.Text, job.TermRemark):
		c.servers[e.Server].nextTermSite = strings.TrimPrefix(e.Text, job.TermRemark)
	case strings.HasPrefix(e.Text, job.HandlerRemark):
		c.servers[e.Server].handlerSites[e.N] = strings.TrimPrefix(e.Text, job.HandlerRemark)
	case strings.HasPrefix(e.Text, job.SaveCrashRemark):
		c.servers[e.Server].saveCrash = e
	case isLockedRemark(e):
		c.servers[e.Server].locked = e
		c.servers[e.Server].outdated = nil
	}
}

func (c *cluster) onSend(e *tape.Event) {
	c.sent = append(c.sent, e)
	if e.Message.Fresh {
		c.servers[e.Server].unobservedRequest = false
	}
	if e.Message.RPC == tape.Other && c.requestOf(e).RPC != tape.Other {
		c.sawUnreadableReply = true
	}
	if !IsRequest(e.Message) {
		c.onReply(e)
	}
}

// onReply moves a leader's request from its receiver's unanswered ones to highestReceived.
func (c *cluster) onReply(e *tape.Event) {
	s := &c.servers[e.Server]
	request := c.requestOf(e)
	i := slices.IndexFunc(s.unanswered, func(r receipt) bool { return r.request == request })
	if i < 0 {
		return
	}

	logUnchanged := hasLog(c.stateAtSend(e)) && s.unanswered[i].logChanges == s.logChanges
	if request.RPC != tape.AppendEntries || !logUnchanged {
		key := serverTerm{e.Server, request.Term}
		c.highestReceived[key] = max(c.highestReceived[key], lastIndex(request))
	}
	s.unanswered = slices.Delete(s.unanswered, i, i+1)
}

func (c *cluster) onDeliver(e *tape.Event) {
	c.servers[e.Server].lastDelivery = e
	m := c.sent[e.N].Message
	if !IsRequest(m) || m.RPC == tape.RequestVote {
		return
	}

	// Treat an unknown RPC as a leader's request, since it might be one.
	receiver := &c.servers[m.To]
	receiver.unanswered = append(receiver.unanswered, receipt{request: m, logChanges: receiver.logChanges})
	receiver.highestLeaderTerm = max(receiver.highestLeaderTerm, m.Term)
	receiver.unobservedRequest = true
}

// onChange updates a server's state and returns its previous state and log. before is nil for the first state after a
// start. If the new log builds on an unreadable one, it's erased too.
func (c *cluster) onChange(e *tape.Event) (before *tape.State, logBefore tape.Log) {
	s := &c.servers[e.Server]
	before, logBefore = s.state, s.log
	after := e.State
	if after.Keep > 0 && !isReadable(&logBefore) {
		eraseLog(after)
	}
	s.state = after
	s.log.Follow(after)
	if len(after.Entries) > 0 || s.log.Base != logBefore.Base || s.log.Last() != logBefore.Last() {
		s.logChanges++
	}
	s.termSite = s.nextTermSite
	s.nextTermSite = ""
	if before == nil || before.Role != after.Role {
		s.roleChange = e
	}
	return before, logBefore
}

// requestOf returns send's message if it's a request, or else the request that it replies to.
func (c *cluster) requestOf(send *tape.Event) *tape.Message {
	if IsRequest(send.Message) {
		return send.Message
	}
	return c.sent[send.Message.Request].Message
}

// stateAtSend returns the sender's state when it sent a message, or nil if unknown. The probe can't read a locked
// state, so the last one on the tape may be stale.
func (c *cluster) stateAtSend(send *tape.Event) *tape.State {
	if !send.Message.Fresh {
		return nil
	}
	return c.servers[send.Server].state
}

func (c *cluster) isMajority(set serverSet) bool { return 2*set.count() > c.size }

// receiversOf returns the servers that may have stored a request from term that extends at least to index. A server
// that has answered the request without changing its log hasn't, although it may have had the entries before.
func (c *cluster) receiversOf(index, term int) (receivers serverSet) {
	reachesIndex := func(r receipt) bool { return r.request.Term == term && lastIndex(r.request) >= index }
	for server := range min(c.size, tape.MaxServers) {
		if c.highestReceived[serverTerm{server, term}] >= index || slices.ContainsFunc(c.servers[server].unanswered, reachesIndex) {
			receivers = receivers.with(server)
		}
	}
	return receivers
}

// outdatedStates returns a line for each server whose state is stale, saying since when and which Lock call is
// responsible.
func (c *cluster) outdatedStates() (lines []job.Line) {
	for id := range c.servers {
		if remark := c.servers[id].outdated; remark != nil {
			text := fmt.Sprintf("%s is shown as it was before %s, because `lab` can't read its state while this lock is held", job.Name(id), job.Time(remark.At))
			lines = append(lines, job.Line{Text: text, Site: siteOfRemark(remark), NamesServer: true})
		}
	}
	return lines
}

func (c *cluster) voteFact(vote *tape.Event) job.Line {
	return serverFact(vote, vote.Site, "votes for %s in term %d", job.Name(vote.Message.To), c.requestOf(vote).Term)
}

// server tracks one member of a cluster, across restarts. Its event fields are nil until the event happens.
//
// The probe doesn't record a state while its lock is held, so a server's last state can be stale. There are three ways
// to read it, from most lenient to strictest:
//
//   - The state field is the last one on the tape, however old.
//   - upToDateState is nil if a remark has flagged that state as outdated.
//   - cluster.stateAtSend is nil unless the probe read the state at the time of the Send.
type server struct {
	state      *tape.State // nil until the first state after a start
	log        tape.Log
	logChanges int         // the number of Changes that have affected log
	roleChange *tape.Event // the Change that gave it its current role
	down       bool
	// The lines that set the term in its latest Change and in its next one, or "".
	termSite, nextTermSite string
	handlerSites           [tape.InstallSnapshot + 1]string // by tape.RPC, or ""

	outdated *tape.Event // the remark that flagged state as stale, or nil
	// locked is the remark saying that state was read under a held lock, or nil. The probe does that only when it's
	// ending the run. Such a state may be half updated, so reports show it but checks ignore it.
	locked *tape.Event

	// Its most recent start.
	boot             *tape.Event
	stateBeforeCrash *tape.State // nil on its first start
	logBeforeCrash   tape.Log
	// The SaveCrashRemarks of its current life and of the previous one.
	saveCrash, saveCrashBeforeBoot *tape.Event

	// Messages that it has received.
	lastDelivery      *tape.Event
	unanswered        []receipt // leaders' requests without a reply, even from before a crash
	highestLeaderTerm int       // the highest term in any leader's request
	unobservedRequest bool      // a leader's request arrived, and its effect may not be on the tape yet
}

// receipt is a leader's request that has arrived at a server.
type receipt struct {
	request    *tape.Message
	logChanges int // the server's count at the arrival
}

// upToDateState returns the server's state, or nil if it's unknown or stale.
func (s *server) upToDateState() *tape.State {
	if s.outdated != nil {
		return nil
	}
	return s.state
}

// readableFields describes each readable field of a server's last state.
func (s *server) readableFields() []string {
	var parts []string
	if hasRole(s.state) {
		parts = append(parts, fmt.Sprintf("%s in term %d", roleNames[s.state.Role], s.state.Term))
	}
	if hasLog(s.state) {
		parts = append(parts, fmt.Sprint("last index ", s.log.Last()))
	}
	if hasCommit(s.state) {
		parts = append(parts, fmt.Sprint("commitIndex ", s.state.Commit))
	}
	if s.state != nil && s.state.Next != nil {
		parts = append(parts, fmt.Sprint("nextIndex ", s.state.Next))
	}
	return parts
}

// lockNote returns a caveat to append if the state was read under a held lock, or "".
func (s *server) lockNote() string {
	if s.locked == nil {
		return ""
	}
	holder := "a goroutine"
	if site := siteOfRemark(s.locked); len(site) > 0 {
		holder = site[0].String()
	}
	return "; this state may be half updated, because " + holder + " holds the lock"
}

// restartFact describes the server's latest restart after a crash.
func (s *server) restartFact() job.Line {
	return serverFact(s.boot, "", "restarts from its Persister after a crash")
}
