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

// maxRecords caps History.records. At the cap, the older half is dropped.
const maxRecords = 1 << 18

// History collects the events of a replay. Pass [History.Observe] to the session as Options.Observe, set
// Options.Completions, and call [History.Update] after each event. The zero value is ready for use.
type History struct {
	// records holds recent events other than actions, plus messages seen in flight. It includes everything that began
	// at or after completeFrom.
	records      []netsim.Record
	completeFrom netsim.Time
	actions      []netsim.Record
	current      netsim.Record   // the last event
	lastFlight   netsim.EventID  // highest message number seen in flight
	flights      []netsim.Flight // scratch buffer

	servers     [script.MaxServers + 1]serverHistory
	leaderships []leadership // ordered by start time
	// committed is the highest commit index on any server so far, first reached at committedAt.
	committed   raft.Index
	committedAt netsim.Time
	// expiries holds each client's current streak, indexed by client ID.
	expiries [script.MaxClients + 1]expiryStreak
}

// serverHistory tracks when a server last made progress.
type serverHistory struct {
	cluster.Glance
	hasStarted bool
	// grewAt is when its stored log or commit index last grew, or else when it first started.
	grewAt netsim.Time
	// pendingSince is when its commit index last changed, or when it last stored an entry on top of a fully committed
	// log.
	pendingSince netsim.Time
	leadership   int // index of its latest period in History.leaderships
}

// leadership is a period in which a server leads one term without being down or paused.
type leadership struct {
	server   raft.ID
	term     raft.Term
	from, to netsim.Time
	won      netsim.Time // when it was elected, which precedes the period if it resumed from a pause
	paused   bool        // ended because the server was paused
	commits  bool        // the server's commit index advanced
	ended    bool
	// steppedDown means that the server was still running when the period ended, at endEvent.
	steppedDown bool
	endEvent    netsim.Record
}

// expiryStreak counts a client's consecutive operations that ended with an expired session.
type expiryStreak struct {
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
	if anyPaused { // a message queued at a paused server is neither an event nor in flight
		h.addFlights(s)
	}

	for _, c := range s.TakeCompleted() {
		streak := &h.expiries[c.Client]
		switch {
		case !c.Result.Expired:
			*streak = expiryStreak{}
		case streak.count == 0:
			*streak = expiryStreak{count: 1, from: c.Invoked}
		default:
			streak.count++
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

	continues := isRunningLeader(old) && isRunningLeader(g) && g.Term == old.Term
	if isRunningLeader(old) && !continues {
		l := &h.leaderships[s.leadership]
		l.ended, l.to = true, now
		l.commits = l.commits || g.Commit > old.Commit
		l.paused = g.Paused
		l.steppedDown = g.Up && !g.Paused
		l.endEvent = h.current
	}
	if isRunningLeader(g) && !continues {
		l := leadership{server: id, term: g.Term, from: now, won: now}
		if resumes := old.Paused && old.Role == raft.Leader && old.Term == g.Term; resumes {
			l.won, l.commits = h.leaderships[s.leadership].won, h.leaderships[s.leadership].commits
		}
		s.leadership = len(h.leaderships)
		h.leaderships = append(h.leaderships, l)
	}
	if isRunningLeader(g) && g.Commit > old.Commit {
		h.leaderships[s.leadership].commits = true
	}
}

func isRunningLeader(g cluster.Glance) bool { return g.Up && !g.Paused && g.Role == raft.Leader }

// addFlights records any in-flight messages that it hasn't seen before, with a zero Kind.
func (h *History) addFlights(s *cluster.Session) {
	h.flights = s.InFlight(h.flights[:0])
	for _, f := range h.flights {
		if f.Number > h.lastFlight {
			h.lastFlight = f.Number
			h.add(&netsim.Record{At: s.Now(), Cause: f.Cause, Node: f.To, Peer: f.From, Sent: f.Sent, Payload: f.Payload})
		}
	}
}

// Describe explains the progress violation v. s must be positioned at the violation, and view must be its current view.
//
// If a test rather than a checker noticed the failure, v.Property is empty. The failure could then be anything, so
// Describe returns nothing unless there is a long wait that no crash or cut link explains.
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

// leaderlessTime returns how long no leader was running in the given interval.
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

// stepDowns returns the leaderships that ended by stepping down at or after the given time, ordered by start time.
func (h *History) stepDowns(from netsim.Time) (list []*leadership) {
	for i := range h.leaderships {
		if l := &h.leaderships[i]; l.steppedDown && l.to >= from {
			list = append(list, l)
		}
	}
	return list
}

// message records a message from Peer to Node. Cause is the event that sent it, and ID is its arrival event. Kind is
// netsim.Delivery, netsim.Lost, or zero while it is in flight.
type message = netsim.Record

func isMessage(r *netsim.Record) bool {
	return r.Kind == 0 || r.Kind == netsim.Delivery || r.Kind == netsim.Lost
}

// messages returns each message once, in the order sent. A message counts as delivered if any copy was. Copies made by
// the "resend" action are ignored, because no machine sent them.
func (h *History) messages() []message {
	type identity struct { // machines may share one payload among identical messages
		payload  any
		from, to netsim.NodeID
		cause    netsim.EventID
	}
	resends := map[netsim.EventID]bool{}
	for _, a := range h.actions {
		_, resends[a.ID] = a.Payload.(script.Resend)
	}

	var list []message
	indexes := map[identity]int{}
	for _, r := range h.records {
		if !isMessage(&r) || resends[r.Cause] {
			continue
		}
		id := identity{r.Payload, r.Peer, r.Node, r.Cause}
		i, seen := indexes[id]
		switch {
		case !seen:
			indexes[id] = len(list)
			list = append(list, r)
		case list[i].Kind != netsim.Delivery && r.Kind != 0:
			list[i] = r
		}
	}
	slices.SortStableFunc(list, func(a, b message) int { return cmp.Compare(a.Sent, b.Sent) })
	return list
}

// timeouts counts a node's timeouts after the given time. For servers, it only counts election timeouts.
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
