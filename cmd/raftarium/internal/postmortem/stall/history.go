package stall

import (
	"cmp"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// maxRecords limits the memory of a History. At least half of them are kept.
const maxRecords = 1 << 18

// History collects the events of a replay. Pass [History.Observe] to the session as Options.Observe, set
// Options.Completions, and call [History.Update] after each event. The zero value is ready for use.
type History struct {
	// records has the recent events except actions, and the messages that were seen in flight. It lacks
	// none that began at or after completeFrom.
	records      []netsim.Record
	completeFrom netsim.Time
	actions      []netsim.Record
	current      netsim.Record   // the last event
	lastFlight   netsim.EventID  // the highest number of a message that was seen in flight
	flights      []netsim.Flight // reused memory

	servers     [script.MaxServers + 1]serverHistory
	leaderships []leadership // in the order of their starts
	// committed is the highest commit index that any server has had, since committedAt.
	committed   raft.Index
	committedAt netsim.Time
	// expiries has an entry for each client whose last operations ended with its session.
	expiries [script.MaxClients + 1]expiries
}

// serverHistory has the times at which a server last made progress.
type serverHistory struct {
	cluster.Glance
	hasStarted bool
	// grewAt is the last time at which its log on disk or its commit index grew, or else its first start.
	grewAt netsim.Time
	// pendingSince is the last time at which its commit index changed, or at which it stored an entry
	// after a committed log.
	pendingSince netsim.Time
	leadership   int // position in History.leaderships, of its last one
}

// leadership is a time in which a server leads a term, and is neither down nor paused.
type leadership struct {
	server   raft.ID
	term     raft.Term
	from, to netsim.Time
	won      netsim.Time // earlier than from if the server has been paused in this term
	paused   bool        // it has ended with a pause
	commits  bool        // the server's commit index has grown
	ended    bool
	// steppedDown means that the server was still running at the end, which came with the event last.
	steppedDown bool
	last        netsim.Record
}

// expiries is a series of operations of one client that ended because their session expired.
type expiries struct {
	count int
	from  netsim.Time
}

// Observe records an event.
func (h *History) Observe(r *netsim.Record) {
	h.current = *r
	action, isAction := r.Payload.(script.Action)
	switch {
	case !isAction:
		h.add(r)
	case !script.Commentary(action):
		h.actions = append(h.actions, *r)
	}
}

func (h *History) add(r *netsim.Record) {
	if len(h.records) == maxRecords {
		h.completeFrom = h.records[maxRecords/2].At + 1
		h.records = slices.Delete(h.records, 0, maxRecords/2)
	}
	h.records = append(h.records, *r)
}

// Update records the effects of the last event on the servers and clients.
func (h *History) Update(s *cluster.Session) {
	anyPaused := false
	for id := raft.ID(1); id <= script.MaxServers; id++ {
		g := s.Glance(id)
		anyPaused = anyPaused || g.Paused
		if g != h.servers[id].Glance {
			h.updateServer(id, g, s.Now())
		}
	}
	if anyPaused { // a message that waits at a paused server is neither an event nor in flight
		h.addFlights(s)
	}

	for _, c := range s.TakeCompleted() {
		series := &h.expiries[c.Client]
		switch {
		case !c.Result.Expired:
			*series = expiries{}
		case series.count == 0:
			*series = expiries{count: 1, from: c.Invoked}
		default:
			series.count++
		}
	}
}

func (h *History) updateServer(id raft.ID, g cluster.Glance, now netsim.Time) {
	s := &h.servers[id]
	old := s.Glance
	s.Glance = g

	if !s.hasStarted || g.Stored > old.Stored || g.Commit > old.Commit {
		s.grewAt = now
	}
	s.hasStarted = s.hasStarted || g.Up
	firstUncommitted := old.Stored <= old.Commit && g.Stored > g.Commit
	if g.Commit != old.Commit || firstUncommitted {
		s.pendingSince = now
	}
	if g.Commit > h.committed {
		h.committed, h.committedAt = g.Commit, now
	}

	continues := runsAsLeader(old) && runsAsLeader(g) && g.Term == old.Term
	if runsAsLeader(old) && !continues {
		l := &h.leaderships[s.leadership]
		l.ended, l.to = true, now
		l.commits = l.commits || g.Commit > old.Commit
		l.paused = g.Paused
		l.steppedDown = g.Up && !g.Paused
		l.last = h.current
	}
	if runsAsLeader(g) && !continues {
		l := leadership{server: id, term: g.Term, from: now, won: now}
		if resumes := old.Paused && old.Role == raft.Leader && old.Term == g.Term; resumes {
			l.won, l.commits = h.leaderships[s.leadership].won, h.leaderships[s.leadership].commits
		}
		s.leadership = len(h.leaderships)
		h.leaderships = append(h.leaderships, l)
	}
	if runsAsLeader(g) && g.Commit > old.Commit {
		h.leaderships[s.leadership].commits = true
	}
}

func runsAsLeader(g cluster.Glance) bool { return g.Up && !g.Paused && g.Role == raft.Leader }

// addFlights records the messages in flight that no earlier call has seen. Their records have no Kind.
func (h *History) addFlights(s *cluster.Session) {
	h.flights = s.InFlight(h.flights[:0])
	for _, f := range h.flights {
		if f.Number > h.lastFlight {
			h.lastFlight = f.Number
			h.add(&netsim.Record{At: s.Now(), Cause: f.Cause, Node: f.To, Peer: f.From, Sent: f.Sent, Payload: f.Payload})
		}
	}
}

// Describe returns the sections for a session that stands at a violation of progress, with its view.
//
// If only a test has noticed the failure, v has no property. The failure may then be of any kind, so the
// result is empty unless there is a long wait that no crash or cut link accounts for.
func (h *History) Describe(s *cluster.Session, view *cluster.View, v *check.Violation) []Section {
	h.addFlights(s)
	return newAnalysis(newEvidence(h, view), s, v).sections()
}

// Actions returns the actions so far that affect the cluster. The payload of each is a script.Action.
func (h *History) Actions() []netsim.Record { return h.actions }

// leaderlessSince returns the end of the last leadership, or 0.
func (h *History) leaderlessSince() (since netsim.Time) {
	for i := range h.leaderships {
		since = max(since, h.leaderships[i].to)
	}
	return since
}

// leaderlessTime returns the time between from and now in which no leader was running.
func (h *History) leaderlessTime(from, now netsim.Time) (total time.Duration) {
	for _, l := range h.leaderships {
		total += max(l.from.Sub(from), 0)
		if !l.ended {
			return total
		}
		from = max(from, l.to)
	}
	return total + now.Sub(from)
}

// stepDowns returns the leaderships that have ended since a time while their servers ran, in the order of their starts.
func (h *History) stepDowns(from netsim.Time) (list []*leadership) {
	for i := range h.leaderships {
		if l := &h.leaderships[i]; l.steppedDown && l.to >= from {
			list = append(list, l)
		}
	}
	return list
}

// message is a message with its fate. It has the Kind netsim.Delivery or netsim.Lost, or none if it is
// still on its way.
type message = netsim.Record

func isMessage(r *netsim.Record) bool {
	return r.Kind == 0 || r.Kind == netsim.Delivery || r.Kind == netsim.Lost
}

// messages returns each message once, in the order of sending. It has arrived if any copy has. The
// copies of the action "resend" do not count, because no machine has sent them.
func (h *History) messages() []message {
	type identity struct { // machines may share one payload among equal messages
		payload  any
		from, to netsim.NodeID
		cause    netsim.EventID
	}
	resends := map[netsim.EventID]bool{}
	for _, a := range h.actions {
		_, resends[a.ID] = a.Payload.(script.Resend)
	}

	var list []message
	positions := map[identity]int{}
	for _, r := range h.records {
		if !isMessage(&r) || resends[r.Cause] {
			continue
		}
		id := identity{r.Payload, r.Peer, r.Node, r.Cause}
		i, seen := positions[id]
		switch {
		case !seen:
			positions[id] = len(list)
			list = append(list, r)
		case list[i].Kind != netsim.Delivery && r.Kind != 0:
			list[i] = r
		}
	}
	slices.SortStableFunc(list, func(a, b message) int { return cmp.Compare(a.Sent, b.Sent) })
	return list
}

// timeouts counts the timers of a node that have run out after a time. For a server, only the election
// timer counts.
func (h *History) timeouts(node netsim.NodeID, after netsim.Time) (n int) {
	for i := range h.records {
		r := &h.records[i]
		counts := node > script.MaxServers || raft.TimerKey(r.Key) == raft.TimerElection
		if r.Kind == netsim.Timer && r.Node == node && r.At > after && counts {
			n++
		}
	}
	return n
}
