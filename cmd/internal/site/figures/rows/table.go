package rows

import (
	"reflect"
	"slices"
	"time"

	"raftarium/cmd/internal/article"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Moment is an instant of a film.
type Moment struct {
	View *cluster.View
	// Messages have arrows. They must have been sent by now.
	Messages []*Message
	// Moving is set between two beats, where entries and snapshots slide. Since is then the time of the earlier beat.
	Moving bool
	Since  netsim.Time
	// Marks must be true of the view.
	Marks []article.Mark
}

// Table has the contents of one frame. It does not refer to the memory of a view.
type Table struct {
	columns    []column
	rows       []row
	groups     []group    // of overwritten entries
	committed  raft.Index // the last index that is committed in the cluster, if the figure has ticks
	arrows     []arrow
	slides     []slide
	marks      []mark
	tallies    []tally
	minorities []minority
	cuts       string // describes the cut links that no wall shows
	bridge     int    // the row that belongs to both sides of a partition, or 0
	moving     bool
}

// row is a server or a client.
type row struct {
	node    script.Endpoint
	absent  bool // it has not joined yet
	up      bool
	role    raft.Role
	term    raft.Term
	state   label
	tone    tone    // of the state
	request string  // of a client
	fields  []label // by column
	wall    bool    // no message passes between this row and the next

	disk       diskState
	snapshot   snapshot
	hasOmitted bool // the log has entries that the figure leaves out
	cells      []cell
	believed   []cell // copies that the leader counts, although they do not exist
	progress   progress
}

func (r *row) isClient() bool { return r.node.Server == raft.None }

func (r *row) cellAt(i raft.Index) *cell { return findCell(r.cells, i) }

func findCell(cells []cell, i raft.Index) *cell {
	if at := slices.IndexFunc(cells, func(c cell) bool { return c.index == i }); at >= 0 {
		return &cells[at]
	}
	return nil
}

type diskState int

const (
	diskWorks diskState = iota
	diskFailed
	diskReplaced // and still without entries
)

// progress has a leader's numbers for a follower. It is zero for other servers.
type progress struct {
	leader      raft.ID
	next, match raft.Index
}

// arrow is a message between two rows.
type arrow struct {
	from, to int
	label    label
	tone     tone
	covered  float32 // the part of its way, from 0 to 1
	lost     bool
}

// slide is the cargo of a message on its way between two rows, or overwritten entries on their way out of a log.
type slide struct {
	from, to    int
	covered     float32
	cells       []cell
	snapshot    snapshot
	overwritten bool // to is then the number of a group
}

// Equal reports whether two tables look the same.
func (t *Table) Equal(other *Table) bool { return reflect.DeepEqual(t, other) }

// allCells returns the cells in the logs and below them.
func (t *Table) allCells() (cells []cell) {
	for i := range t.rows {
		cells = append(cells, t.rows[i].cells...)
	}
	for _, g := range t.groups {
		cells = append(cells, g.cells...)
	}
	return cells
}

func (t *Table) hasSnapshot() bool {
	return slices.ContainsFunc(t.rows, func(r row) bool { return r.snapshot.index > 0 })
}

// HasMessageInFlight reports whether a message is on its way in the picture.
func (t *Table) HasMessageInFlight() bool {
	return slices.ContainsFunc(t.arrows, func(a arrow) bool { return a.covered < 1 && !a.lost })
}

// Describe returns the table of an instant.
func (h *History) Describe(m Moment) *Table {
	v := m.View
	t := &Table{columns: h.columns(), moving: m.Moving}
	for _, node := range h.nodes {
		if node.Server == raft.None {
			t.rows = append(t.rows, h.clientRow(v, node))
		} else {
			t.rows = append(t.rows, h.serverRow(v, node, t.columns))
		}
	}
	t.groups = groupsAt(t, v, h.overwrites, &h.options)
	for h.options.Ticks && v.Ledger.CommittedTerm(t.committed+1) != 0 {
		t.committed++
	}

	h.addMarks(t, m)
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

// DescribeWithNews is like Describe, but chooses the messages itself: the latest ones in flight that are not routine. A
// lost message keeps its arrow for lossTime.
func (h *History) DescribeWithNews(m Moment, lossTime time.Duration) *Table {
	const mostBundles = 3 // the words of further arrows would have no room

	t := h.Describe(m)
	for _, message := range slices.Backward(h.newsAt(m.View, lossTime)) {
		extended := *t
		h.addMessage(&extended, message, m)
		if len(extended.bundles()) > min(mostBundles, len(t.rows)-1) {
			break
		}
		*t = extended
	}
	return t
}

func (h *History) serverRow(v *cluster.View, node script.Endpoint, columns []column) row {
	r := row{node: node, fields: make([]label, len(columns))}
	past := h.servers[node.Server]
	s := v.Server(node.Server)
	if s == nil {
		r.absent = past == nil || v.Now < past.joined
		r.state = label{title: "removed"}
		r.tone = quiet
		if past != nil && past.wiped != 0 {
			r.disk = diskFailed
		}
		for i, c := range columns {
			r.fields[i] = c.member(v, node.Server)
		}
		return r
	}

	r.up = s.Up
	r.role = s.Raft.Role
	r.term = s.Raft.Term
	if !h.options.besideRing() {
		r.state, r.tone = h.stateOf(v, s)
	}
	for i, c := range columns {
		r.fields[i] = h.field(c, v, s)
	}
	h.describeLog(&r, v, s)
	h.options.describeProgress(&r, v, s)

	if past.wiped != 0 && past.wiped <= v.Now && s.Raft.Last() == 0 {
		r.disk = diskFailed
		if s.Up {
			r.disk = diskReplaced
		}
	}
	return r
}

func (h *History) addMessage(t *Table, message *Message, m Moment) {
	// A beat just before a message arrives shows the result of its check, so that message counts as arrived.
	const almost = 100 * time.Microsecond

	now := m.View.Now
	a := arrow{from: t.rowOf(message.From), to: t.rowOf(message.To), label: message.label, tone: message.tone, covered: 1}
	if now.Add(almost) < message.End {
		a.covered = share(message.Sent, message.End, now)
		if message.lost {
			a.covered /= 2
		}
	} else if message.lost {
		a.lost = true
		a.tone = harmful
	}
	for _, mark := range m.Marks {
		isAbout := mark.Kind == article.MarkMessages && Endpoint(mark.Nodes[0]) == message.From
		if isAbout && mark.Words != "" {
			a.label.detail = mark.Words
		}
		if isAbout && mark.Wrong {
			a.tone = harmful
		}
	}
	t.arrows = append(t.arrows, a)

	hasCargo := len(message.cells) > 0 || message.snapshot > 0
	conflicts := slices.ContainsFunc(message.cells, func(c cell) bool { // such entries wait until the old ones have left
		old := t.rows[a.to].cellAt(c.index)
		return old != nil && old.term != c.term
	})
	if m.Moving && hasCargo && !conflicts && !message.lost && now < message.End && h.options.Logs {
		t.slides = append(t.slides, slide{
			from:     a.from,
			to:       a.to,
			covered:  share(max(message.Sent, m.Since), message.End, now),
			cells:    message.cells,
			snapshot: h.snapshotOf(message.From.Server, message.snapshot),
		})
	}
}

// share returns the part of the time between two instants that has passed.
func share(from, to, now netsim.Time) float32 { return float32(now-from) / float32(max(to-from, 1)) }

func (t *Table) rowOf(node script.Endpoint) int {
	return slices.IndexFunc(t.rows, func(r row) bool { return r.node == node })
}

// stateTone returns the tone of a row's state. A mark on the row's name colours it, unless it is a reply.
func (t *Table) stateTone(i int) tone {
	shown := t.rows[i].tone
	for _, m := range t.marks {
		isReply := shown == agreeing || shown == refusing
		if m.kind == nameMark && m.row == i && (!isReply || m.tone == harmful) {
			shown = m.tone
		}
	}
	return shown
}
