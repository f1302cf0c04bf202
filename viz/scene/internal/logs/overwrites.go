package logs

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/focus"
	"raftarium/viz/scene/internal/thing"
)

// When a follower's log conflicts with the leader's, the follower deletes entries (section 5.3). The table keeps
// showing them for a while, so that the user sees what was lost. This file decides which of them show.
// overwriterows.go gives them their rows, and overwritepainter.go draws them.
//
// For example, S4 and S5 have lost entry 7, and S2 has lost entries 7 and 8. That makes two groups, one of S4 and S5
// and one of S2, and each gets a row below the logs.

// group is a range of entries, with the servers that have lost exactly these.
type group struct {
	entries []raft.Entry   // never empty, with consecutive indexes
	servers uint32         // the bit 1<<ID for each server
	event   netsim.EventID // of the latest of these overwrites; 0 if each server has had a later one elsewhere
	rank    groupRank
}

// groupRank decides which groups get a row if not all can.
type groupRank uint8

const (
	rankOther   groupRank = iota
	rankCaption           // the caption is about one of its entries
	rankCard              // the open card is
)

func (g *group) from() raft.Index    { return g.entries[0].Index }
func (g *group) to() raft.Index      { return g.entries[len(g.entries)-1].Index }
func (g *group) has(id raft.ID) bool { return g.servers&(1<<id) != 0 }

// entry returns the entry at an index, or nil.
func (g *group) entry(i raft.Index) *raft.Entry {
	if i < g.from() || i > g.to() {
		return nil
	}
	return &g.entries[i-g.from()]
}

// hasEntries reports whether the group consists of exactly these entries.
func (g *group) hasEntries(entries []raft.Entry) bool {
	return slices.EqualFunc(g.entries, entries, func(a, b raft.Entry) bool { return a.Index == b.Index && a.Term == b.Term })
}

// isReplacedByNoOp reports whether the group has one entry, in whose place each of its servers now has a no-op.
func (g *group) isReplacedByNoOp(v *cluster.View) bool {
	for i := range v.Servers {
		s := &v.Servers[i]
		if e := s.Raft.Entry(g.from()); g.has(s.ID) && (e == nil || e.Kind != raft.EntryNoOp) {
			return false
		}
	}
	return len(g.entries) == 1
}

// committedCopy returns the execution of the group's only command, if a later leader has appended that command again
// and it is committed. Otherwise it returns nil, and also after a violation, when a committed entry may be gone.
func (g *group) committedCopy(v *cluster.View, entries *facts.Entries) *cluster.Execution {
	var op facts.OpID
	var term raft.Term
	for i := range g.entries {
		e := &g.entries[i]
		if e.Kind == raft.EntryNoOp {
			continue
		}
		id := entries.Decode(e).ID
		if term != 0 && id != op {
			return nil
		}
		op = id
		term = e.Term
	}

	x := v.Service.Find(op.Client, op.Seq)
	if x == nil || !facts.IsOfClient(&x.Command) || x.Term <= term || !v.Verdict.Safety {
		return nil
	}
	return x
}

// hasSubject reports whether the caption is about one of the entries. A subject without a term means an overwrite
// that begins at its index.
func (g *group) hasSubject(subject *thing.Subject) bool {
	if subject.Term == 0 {
		return subject.Index == g.from()
	}
	e := g.entry(subject.Index)
	return e != nil && subject.Term == e.Term
}

// hasCells reports whether a lesson points at some of the entries.
func (g *group) hasCells(c focus.Cells) bool {
	return c.Overwritten && g.has(c.Server) && c.From <= g.to() && c.To >= g.from()
}

// maxGroups is more than any table has rows. The list has a fixed size, so that a picture allocates nothing.
const maxGroups = 2 * raft.MaxServers

// overwrites has the groups that a picture shows, the most important first. Each has its red corners, even if it gets no
// row.
type overwrites struct {
	list   [maxGroups]group
	count  int
	latest group // its entries are nil if no server has lost any
}

func (o *overwrites) groups() []group { return o.list[:o.count] }

// find collects the groups of a view.
func (o *overwrites) find(v *cluster.View, in *In) {
	for i := range v.Servers {
		entries, event := facts.LatestOverwrite(v, &v.Servers[i])
		if len(entries) > 0 && event >= o.latest.event {
			o.latest = group{entries: entries, event: event}
		}
	}
	for i := range v.Servers {
		s := &v.Servers[i]
		for entries, event := range facts.Overwrites(v, s) {
			g := group{entries: entries, servers: 1 << s.ID, event: event}
			g.rank = rankOf(&g, in)
			if o.stays(&g, s, in) {
				o.add(g)
			}
		}
	}
	slices.SortStableFunc(o.groups(), func(a, b group) int {
		return cmp.Or(cmp.Compare(b.rank, a.rank), cmp.Compare(b.event, a.event))
	})
}

func rankOf(g *group, in *In) groupRank {
	switch opened := in.openedOverwrite(); {
	case g.has(opened.Server) && g.entry(opened.Index) != nil:
		return rankCard
	case g.hasSubject(&in.Subject), slices.ContainsFunc(in.Focus.Cells, g.hasCells):
		return rankCaption
	}
	return rankOther
}

// stays reports whether the entries that a server has lost still show. The subject's always do, and so do the latest,
// unless a task has begun since. Others leave at a lesson's next stop, or when the log has grown far beyond them.
func (o *overwrites) stays(g *group, s *cluster.ServerView, in *In) bool {
	const maxGrowth = 8 // in entries

	// If the event is unknown, the server's latest overwrite is the best estimate.
	precedesStop := in.Focus.Since > 0 && cmp.Or(g.event, s.LastOverwrite.Event) <= in.Focus.Since
	switch {
	case g.rank != rankOther:
		return true
	case o.latest.hasEntries(g.entries):
		return !precedesStop || !in.InTurns
	}
	return !precedesStop && s.Raft.Last() < g.to()+maxGrowth
}

// add adds a group, or joins it with one that has the same entries.
func (o *overwrites) add(g group) {
	for i := range o.groups() {
		if same := &o.list[i]; same.hasEntries(g.entries) {
			same.servers |= g.servers
			same.event = max(same.event, g.event)
			same.rank = max(same.rank, g.rank)
			return
		}
	}
	if o.count < maxGroups {
		o.list[o.count] = g
		o.count++
	}
}

// at returns the overwritten entry that shows for a server's place at an index, or nil.
func (o *overwrites) at(id raft.ID, i raft.Index) *raft.Entry {
	for k := range o.groups() {
		if g := &o.list[k]; g.has(id) && g.entry(i) != nil {
			return g.entry(i)
		}
	}
	return nil
}

// lastPlace returns the last index at which a server has an entry or a red corner.
func (o *overwrites) lastPlace(s *cluster.ServerView) raft.Index {
	last := s.Raft.Last()
	for k := range o.groups() {
		if g := &o.list[k]; g.has(s.ID) {
			last = max(last, g.to())
		}
	}
	return last
}

// keptInView returns the first index of the overwrite that the table must scroll to. That is the latest one, if it
// follows the event In.OverwritesSince. It returns 0 if there is none, and where the table has something else to show:
// an exam question, the cell that a failed test names, or, while clients start operations by themselves, the ends of
// the logs.
func (o *overwrites) keptInView(v *cluster.View, in *In) raft.Index {
	isRecent := in.OverwritesSince > 0 && o.latest.event >= in.OverwritesSince
	if !isRecent || in.Answer != nil || in.Subject.Failed || facts.UnderLoad(v) {
		return 0
	}
	return o.latest.from()
}

// rowsWanted returns the number of rows for which the table should keep room below the logs. spareRows is the number
// that it can afford to leave empty.
func (o *overwrites) rowsWanted(in *In, spareRows int) int {
	reserved := 0
	switch {
	case in.Series != nil:
		return in.Series.overwriteRows
	case in.Pair.Paired:
		reserved = 1
	case in.Motion != nil && in.Answer == nil:
		reserved = in.Motion.ReservedRows
	}

	needed := max(o.count, in.Pair.Overwrites)
	inFreePlay := in.Motion != nil && !in.Lesson && !in.InTurns && in.Answer == nil
	if inFreePlay {
		needed = min(needed, 1)
	}
	if needed == 0 && spareRows < reserved { // the rows shrink at the first overwrite instead
		return 0
	}
	return max(needed, reserved)
}

// CountOverwrites returns the number of rows that the overwritten entries of a view need.
func CountOverwrites(v *cluster.View, in In) int {
	var o overwrites
	o.find(v, &in)
	return o.count
}
