package judge

import (
	"fmt"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// cluster is one Raft group as the tape has shown it so far: its servers and their messages. It knows no rule. The judge
// passes it each event first, so the other parts see it with the effect of the present event.
type cluster struct {
	size    int
	servers [tape.MaxServers]server
	sent    []*tape.Event // the Send events, by the number of their message
	// highestReceived has the highest index in the requests that a server has got in a term.
	highestReceived map[serverTerm]int

	single             bool // the server has no Raft
	sawUnreadableReply bool // a reply to a known RPC has had no readable result so far

	// These two describe the whole tape, including its later events.
	sawUnknownRPC  bool // it has an RPC between servers that the probe does not understand
	sawRequestVote bool // it has a request that is surely a RequestVote
}

// newCluster returns the cluster before the first event of a tape.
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

// onBoot handles the start or the restart of a server.
func (c *cluster) onBoot(e *tape.Event) {
	c.size = e.N
	s := &c.servers[e.Server]
	s.boot = e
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
}

func (c *cluster) onDeliver(e *tape.Event) {
	c.servers[e.Server].lastDelivery = e
	m := c.sent[e.N].Message
	if !isRequest(m) || m.RPC == tape.RequestVote {
		return
	}

	// An unknown RPC counts as a leader's request, because it may be one.
	key := serverTerm{m.To, m.Term}
	c.highestReceived[key] = max(c.highestReceived[key], lastIndex(m))
	receiver := &c.servers[m.To]
	receiver.highestLeaderTerm = max(receiver.highestLeaderTerm, m.Term)
	receiver.unobservedRequest = true
}

// onChange gives a server its new state, and returns its previous state and log. before is nil for the first state
// after a start. If the new state keeps entries of an unreadable log, onChange erases its log too.
func (c *cluster) onChange(e *tape.Event) (before *tape.State, logBefore tape.Log) {
	s := &c.servers[e.Server]
	before, logBefore = s.state, s.log
	after := e.State
	if after.Keep > 0 && !isReadable(&logBefore) {
		eraseLog(after)
	}
	s.state = after
	s.log.Follow(after)
	if before == nil || before.Role != after.Role {
		s.roleChange = e
	}
	return before, logBefore
}

// requestOf returns the request that the message of a Send is, or that it answers.
func (c *cluster) requestOf(send *tape.Event) *tape.Message {
	if isRequest(send.Message) {
		return send.Message
	}
	return c.sent[send.Message.Request].Message
}

// currentState returns the state of a server at the moment at which it sends a message, or nil if that is unknown.
// The probe cannot read a state while its mutex is locked, so the last state on the tape may be outdated.
func (c *cluster) currentState(send *tape.Event) *tape.State {
	if !send.Message.Fresh {
		return nil
	}
	return c.servers[send.Server].state
}

// isMajority reports whether a set has more than half of the servers.
func (c *cluster) isMajority(set serverSet) bool { return 2*set.count() > c.size }

// receiversOf returns the servers that have got a request of a term which reaches up to an index, or further.
func (c *cluster) receiversOf(index, term int) (receivers serverSet) {
	for server := range min(c.size, tape.MaxServers) {
		if c.highestReceived[serverTerm{server, term}] >= index {
			receivers = receivers.with(server)
		}
	}
	return receivers
}

// outdatedStates returns a line for each server whose state is outdated, with the age of that state and the line that
// has locked it.
func (c *cluster) outdatedStates() (lines []job.Line) {
	for id := range c.servers {
		if remark := c.servers[id].outdated; remark != nil {
			text := fmt.Sprintf("%s is shown as it was before %s, because its later state is behind a held lock", job.Name(id), job.Time(remark.At))
			lines = append(lines, job.Line{Text: text, Site: siteOfRemark(remark), NamesServer: true})
		}
	}
	return lines
}

func (c *cluster) voteFact(vote *tape.Event) job.Line {
	return serverFact(vote, vote.Site, "votes for %s in term %d", job.Name(vote.Message.To), c.requestOf(vote).Term)
}

// server is one server of a cluster. It outlasts restarts. An event is nil until it has happened.
//
// The probe records no state while a goroutine holds its lock, so the last state of a server can be old. There are
// three ways to read it, from the most tolerant to the strictest:
//
//   - The field state is the last one on the tape, however old.
//   - presentState is nil if the probe has said in a remark that this state is outdated.
//   - cluster.currentState is nil unless the probe has read it at the instant of a Send.
type server struct {
	state      *tape.State // nil until the first state after a start
	log        tape.Log
	roleChange *tape.Event // the Change to its present role
	down       bool

	outdated *tape.Event // the remark since which state is no longer the present one, or nil
	// locked is the remark that state was read behind a held lock, or nil. The probe does that only when it ends the
	// run itself. Such a state may be half updated, so a report shows it, but no check reads it.
	locked *tape.Event

	// Its last start.
	boot             *tape.Event
	stateBeforeCrash *tape.State // nil at its first start
	logBeforeCrash   tape.Log

	// The messages that have reached it.
	lastDelivery      *tape.Event
	highestLeaderTerm int  // the highest term of a leader's request
	unobservedRequest bool // a leader's request has arrived, and the tape may lack its effect on the state
}

// presentState returns the state of the server, or nil if it is unknown or outdated.
func (s *server) presentState() *tape.State {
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

// lockNote returns the remark for the description of a state that was read behind a held lock, or "".
func (s *server) lockNote() string {
	if s.locked == nil {
		return ""
	}
	holder := "a goroutine"
	if site := siteOfRemark(s.locked); len(site) > 0 {
		holder = site[0].String()
	}
	return "; perhaps half updated, because " + holder + " holds the lock"
}

// restartFact describes the last start of a server that has crashed before.
func (s *server) restartFact() job.Line {
	return serverFact(s.boot, "", "restarts from its Persister after a crash")
}
