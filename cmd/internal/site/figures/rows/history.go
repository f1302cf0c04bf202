package rows

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"raftarium/cmd/internal/article"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
)

// History holds the facts about a run that a single view doesn't contain. It's immutable once [Record] returns.
type History struct {
	Traffic Traffic

	options    Options
	nodes      []script.Endpoint // the rows
	columns    []column
	servers    map[raft.ID]*serverHistory
	keys       []string // every key seen in the service, sorted
	lists      voterLists
	overwrites []overwrite // in event order
}

// Record plays s from the start of its run to end, and returns the history.
func Record(s *cluster.Session, end travel.Moment, o Options) *History {
	h := &History{options: o, nodes: o.Nodes, servers: map[raft.ID]*serverHistory{}}
	h.Traffic.byID = map[netsim.EventID]*Message{}
	var v cluster.View
	for done := false; !done; {
		done = s.Events() >= end.Events || s.AdvanceWithin(end.At, 1)
		s.View(&v)
		h.Traffic.record(&o, &v)
		h.lists.record(&v)
		for i := range v.Servers {
			h.recordServer(s, &v.Servers[i])
		}
	}

	if len(h.nodes) == 0 {
		for _, id := range slices.Sorted(maps.Keys(h.servers)) {
			h.nodes = append(h.nodes, script.Endpoint{Server: id})
		}
	}
	if o.Automatic {
		groupBySides(h.nodes, &v)
		h.nodes = withClients(h.nodes, &h.Traffic, &v)
	}
	h.Traffic.findRows(h.nodes)
	h.columns = chooseColumns(&o, h.keys, h.lists)
	return h
}

func (h *History) recordServer(session *cluster.Session, s *cluster.ServerView) {
	if h.servers[s.ID] == nil {
		h.servers[s.ID] = newServerHistory(session.Now())
	}
	past := h.servers[s.ID]
	past.record(session, s)

	cells := past.recordLog(&h.options, s)
	if event := session.Events(); len(cells) > 0 && event > h.options.FirstBeat {
		h.overwrites = append(h.overwrites, overwrite{event: event, server: s.ID, cells: cells, logEnd: s.Raft.Last()})
	}

	for _, pair := range s.KV.Keys {
		if at, found := slices.BinarySearch(h.keys, pair.Key); !found {
			h.keys = slices.Insert(h.keys, at, pair.Key)
		}
	}
}

// Rows returns the number of rows.
func (h *History) Rows() int { return len(h.nodes) }

// Shows reports whether a server or a client has a row.
func (h *History) Shows(e script.Endpoint) bool { return slices.Contains(h.nodes, e) }

// CheckMajority returns an error unless m's servers all have rows and form a majority of the voter list m.Part.
func (h *History) CheckMajority(m article.Mark) error {
	k := slices.IndexFunc(h.columns, func(c column) bool { return c.part == m.Part })
	if k < 0 {
		return fmt.Errorf("the figure shows no %s", m.Part)
	}

	voters := h.columns[k].list.voters
	named := map[article.Node]bool{}
	for _, node := range m.Nodes {
		if e := Endpoint(node); !h.Shows(e) || !slices.Contains(voters, e.Server) {
			return fmt.Errorf("the picture does not show S%d among the %s", node.ID, m.Part)
		}
		named[node] = true
	}
	if len(named) != len(m.Nodes) || len(named) < raft.Quorum(len(voters)) {
		return fmt.Errorf("a majority needs %d different servers", raft.Quorum(len(voters)))
	}
	return nil
}

// FrameInput is the input for one frame.
type FrameInput struct {
	View *cluster.View
	// Messages lists the messages to draw as arrows. They must already have been sent.
	Messages []*Message
	// Moving is set between beats, when entries and snapshots slide. Since and Until are then the times of those beats,
	// or 0 in a film without beats.
	Moving       bool
	Since, Until netsim.Time
	// Marks must be valid for View.
	Marks []article.Mark
}

// Describe builds the table for one frame.
func (h *History) Describe(m FrameInput) *Table {
	v := m.View
	t := &Table{columns: h.columns, moving: m.Moving}
	for _, node := range h.nodes {
		if node.Server == raft.None {
			t.rows = append(t.rows, clientRow(&h.options, v, node))
		} else {
			t.rows = append(t.rows, h.serverRow(v, node))
		}
	}
	t.groups = groupsAt(t, v, h.overwrites, &h.options)
	for h.options.Ticks && v.Ledger.CommittedTerm(t.committed+1) != 0 {
		t.committed++
	}

	addMarks(t, &h.options, m)
	if h.options.besideRing() {
		return t
	}
	for _, message := range m.Messages {
		h.addMessage(t, message, m)
	}
	t.addCuts(v)
	h.addVoteTallies(t, v)
	return t
}

// DescribeWithNews is like Describe, but picks the latest non-routine messages in flight itself. A lost message keeps
// its arrow for the duration lossTime.
func (h *History) DescribeWithNews(m FrameInput, lossTime time.Duration) *Table {
	const maxBundles = 3 // there's no space for more labels

	t := h.Describe(m)
	for _, message := range slices.Backward(h.Traffic.newsAt(m.View, lossTime)) {
		extended := *t
		h.addMessage(&extended, message, m)
		if len(bundleArrows(&extended)) > min(maxBundles, len(t.rows)-1) {
			break
		}
		*t = extended
	}
	return t
}

func (h *History) serverRow(v *cluster.View, node script.Endpoint) row {
	o := &h.options
	r := row{node: node, fields: make([]label, len(h.columns))}
	past := h.servers[node.Server]
	s := v.Server(node.Server)
	if s == nil {
		r.absent = past == nil || v.Now < past.joined
		r.state = label{title: "removed"}
		r.tone = toneDim
		if past != nil && past.wiped != 0 {
			r.disk = diskFailed
		}
		for i, c := range h.columns {
			r.fields[i] = c.member(v, node.Server)
		}
		return r
	}

	r.up = s.Up
	r.role = s.Raft.Role
	r.term = s.Raft.Term
	if !o.besideRing() {
		w := stateWriter{options: o, traffic: &h.Traffic, lists: h.lists, electorates: past.electorates}
		r.state, r.tone = w.stateOf(v, s)
	}
	for i, c := range h.columns {
		r.fields[i] = c.field(o, v, s)
	}
	if o.Logs || o.Snapshots {
		r.snapshot = past.snapshotAt(o, s.Raft.Snapshot.Index)
	}
	describeLog(o, &r, v, s)
	describeProgress(o, &r, v, s)

	if past.wiped != 0 && past.wiped <= v.Now && s.Raft.Last() == 0 {
		r.disk = diskFailed
		if s.Up {
			r.disk = diskReplaced
		}
	}
	return r
}

// almost is how long before its arrival a message counts as delivered, because a beat just before that arrival already
// shows the receiver's decision.
const almost = 100 * time.Microsecond

func (h *History) addMessage(t *Table, message *Message, m FrameInput) {
	now := m.View.Now
	a := arrow{from: t.rowOf(message.From), to: t.rowOf(message.To), label: message.label, tone: message.tone, travelled: 1}
	if now.Add(almost) < message.End {
		a.travelled = elapsedFraction(message.Sent, message.End, now)
		if message.lost {
			a.travelled /= 2
		}
	} else if message.lost {
		a.lost = true
		a.tone = toneHarm
	}
	for _, mark := range m.Marks {
		isAbout := mark.Kind == article.MarkMessages && Endpoint(mark.Nodes[0]) == message.From
		if isAbout && mark.Label != "" {
			a.label.detail = mark.Label
		}
		if isAbout && mark.Wrong {
			a.tone = toneHarm
		}
	}
	t.arrows = append(t.arrows, a)

	if h.options.Logs && payloadSlides(message, &t.rows[a.to], m) {
		t.slides = append(t.slides, slide{
			from:      a.from,
			to:        a.to,
			travelled: elapsedFraction(max(message.Sent, m.Since), message.End, now),
			cells:     message.cells,
			snapshot:  h.servers[message.From.Server].snapshotAt(&h.options, message.snapshot),
		})
	}
}

// payloadSlides reports whether the frame shows message's entries or snapshot on their way to the receiver's row.
func payloadSlides(message *Message, receiver *row, m FrameInput) bool {
	hasPayload := len(message.cells) > 0 || message.snapshot > 0
	if !hasPayload || message.lost || message.refused || message.End <= m.View.Now {
		return false
	}
	conflicts := func(c cell) bool {
		old := receiver.cellAt(c.index)
		return old != nil && old.term != c.term
	}
	if slices.ContainsFunc(message.cells, conflicts) { // they don't slide in until the old entries are out
		return false
	}

	// A beat shows no entry between two rows. So a payload slides only in the transition in which it arrives, and stays
	// in place at a beat just before that arrival.
	if !m.Moving {
		return message.End <= m.View.Now.Add(almost)
	}
	return m.Until == 0 || message.End <= m.Until.Add(almost)
}

// elapsedFraction returns how far now is through the interval [from, to].
func elapsedFraction(from, to, now netsim.Time) float32 {
	return float32(now-from) / float32(max(to-from, 1))
}

// addVoteTallies tallies the votes that each candidate has received, for elections after the last membership change.
func (h *History) addVoteTallies(t *Table, v *cluster.View) {
	if !h.options.Voters || len(h.lists) == 1 {
		return
	}
	termOfChange := h.lists[len(h.lists)-1].term
	for _, node := range h.nodes {
		candidate := v.Server(node.Server)
		if candidate == nil || candidate.Raft.Role == raft.Follower || candidate.Raft.Term <= termOfChange {
			continue
		}
		words := "for " + words.Name(candidate.ID)
		electorate := h.servers[candidate.ID].electorates[candidate.Raft.Term]
		t.addTally("votes "+words, words, &electorate, func(id raft.ID) bool { return h.Traffic.hasVoteFrom(candidate, id, v.Now) })
	}
}
