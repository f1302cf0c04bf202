package logs

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/focus"
	"raftarium/viz/scene/internal/thing"
)

// When a follower's log conflicts with the leader's, the follower deletes entries (section 5.3). The table keeps
// showing them for a while, so that the user can see what was lost. This file decides which to show, overwriterows.go
// assigns their rows, and overwritepainter.go draws them.
//
// For example, if S4 and S5 lost entry 7, and S2 lost entries 7 and 8, there are two groups: one for S4 and S5, and one
// for S2. Each gets a row below the logs.

// overwriteGroup is a range of entries, along with the servers that lost exactly that range.
type overwriteGroup struct {
	entries []raft.Entry // never empty, with consecutive indexes
	servers script.ServerSet
	event   netsim.EventID // the latest of these overwrites; 0 if every server has had another since
	rank    groupRank
}

// groupRank is a group's priority when there aren't enough rows.
type groupRank uint8

const (
	rankOther   groupRank = iota
	rankCaption           // the caption or the lesson is about one of its entries
	rankCard              // the open card is about one of its entries
)

func (g *overwriteGroup) from() raft.Index    { return g.entries[0].Index }
func (g *overwriteGroup) to() raft.Index      { return g.entries[len(g.entries)-1].Index }
func (g *overwriteGroup) has(id raft.ID) bool { return g.servers.Has(id) }

// entry returns the entry at index i, or nil.
func (g *overwriteGroup) entry(i raft.Index) *raft.Entry {
	if i < g.from() || i > g.to() {
		return nil
	}
	return &g.entries[i-g.from()]
}

// hasEntries reports whether the group consists of exactly these entries.
func (g *overwriteGroup) hasEntries(entries []raft.Entry) bool {
	return slices.EqualFunc(g.entries, entries, func(a, b raft.Entry) bool { return a.Index == b.Index && a.Term == b.Term })
}

// isReplacedByNoOp reports whether g is a single entry that all its servers have replaced with a no-op.
func (g *overwriteGroup) isReplacedByNoOp(v *cluster.View) bool {
	for i := range v.Servers {
		s := &v.Servers[i]
		if e := s.Raft.Entry(g.from()); g.has(s.ID) && (e == nil || e.Kind != raft.EntryNoOp) {
			return false
		}
	}
	return len(g.entries) == 1
}

// committedCopy returns the execution of g's only command, if a later leader appended that command again and committed
// it, or nil otherwise. It also returns nil after a safety violation, when even a committed entry may be gone.
func (g *overwriteGroup) committedCopy(v *cluster.View, entries *facts.Entries) *cluster.Execution {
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
	if x == nil || !facts.IsFromClient(&x.Command) || x.Term <= term || !v.Verdict.Safety {
		return nil
	}
	return x
}

// hasSubject reports whether the caption is about one of g's entries. A subject with no term refers to the overwrite
// that starts at its index.
func (g *overwriteGroup) hasSubject(subject *thing.Subject) bool {
	if subject.Term == 0 {
		return subject.Index == g.from()
	}
	e := g.entry(subject.Index)
	return e != nil && subject.Term == e.Term
}

// hasCells reports whether c refers to any of g's entries.
func (g *overwriteGroup) hasCells(c focus.Cells) bool {
	return c.Overwritten && g.has(c.Server) && c.From <= g.to() && c.To >= g.from()
}

// maxGroups exceeds the row count of any table. The list has a fixed size so that drawing doesn't allocate.
const maxGroups = 2 * raft.MaxServers

// overwrites lists the groups to show, most important first. Every group gets its red corners, even if it gets no row.
type overwrites struct {
	list   [maxGroups]overwriteGroup
	count  int
	latest overwriteGroup // its entries are nil if no server has lost any
}

func (o *overwrites) groups() []overwriteGroup { return o.list[:o.count] }

// find collects the groups to show for v.
func (o *overwrites) find(v *cluster.View, in *In) {
	for i := range v.Servers {
		entries, event := facts.LatestOverwrite(v, &v.Servers[i])
		if len(entries) > 0 && event >= o.latest.event {
			o.latest = overwriteGroup{entries: entries, event: event}
		}
	}
	for i := range v.Servers {
		s := &v.Servers[i]
		for entries, event := range facts.Overwrites(v, s) {
			g := overwriteGroup{entries: entries, servers: script.SetOf(s.ID), event: event}
			g.rank = rankOf(&g, in)
			if o.stillShown(&g, s, in) {
				o.add(g)
			}
		}
	}
	slices.SortStableFunc(o.groups(), func(a, b overwriteGroup) int {
		return cmp.Or(cmp.Compare(b.rank, a.rank), cmp.Compare(b.event, a.event))
	})
}

func rankOf(g *overwriteGroup, in *In) groupRank {
	switch opened := in.openedOverwrite(); {
	case g.has(opened.Server) && g.entry(opened.Index) != nil:
		return rankCard
	case g.hasSubject(&in.Subject), slices.ContainsFunc(in.Focus.Cells, g.hasCells):
		return rankCaption
	}
	return rankOther
}

// stillShown reports whether to keep showing the entries that s lost. Entries that the caption, the lesson or an open
// card refers to always stay, as do the most recent, unless a task has started since. Others disappear at a lesson's
// next stop, or once the log has grown well past them. For a user who has to judge the run, even the most recent
// disappear at the next stop, because singling out an older loss would be a hint.
func (o *overwrites) stillShown(g *overwriteGroup, s *cluster.ServerView, in *In) bool {
	const maxGrowth = 8 // in entries

	// If the event is unknown, the server's latest overwrite is the best estimate.
	precedesStop := in.Focus.Since > 0 && cmp.Or(g.event, s.LastOverwrite.Event) <= in.Focus.Since
	switch {
	case g.rank != rankOther:
		return true
	case in.Focus.Evidence:
		return !precedesStop
	case o.latest.hasEntries(g.entries):
		return !precedesStop || !in.InTurns
	}
	return !precedesStop && s.Raft.Last() < g.to()+maxGrowth
}

// add adds g, or merges it into an existing group with the same entries.
func (o *overwrites) add(g overwriteGroup) {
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

// at returns the overwritten entry shown for a server at index i, or nil.
func (o *overwrites) at(id raft.ID, i raft.Index) *raft.Entry {
	for k := range o.groups() {
		if g := &o.list[k]; g.has(id) && g.entry(i) != nil {
			return g.entry(i)
		}
	}
	return nil
}

// lastOccupied returns the last index at which s has an entry or a red corner.
func (o *overwrites) lastOccupied(s *cluster.ServerView) raft.Index {
	last := s.Raft.Last()
	for k := range o.groups() {
		if g := &o.list[k]; g.has(s.ID) {
			last = max(last, g.to())
		}
	}
	return last
}

// latestRange returns the indexes of the latest overwrite as one of its two results, depending on whether it precedes
// In.OverwritesSince. Both are zero if no overwrite is to stay in view.
func (o *overwrites) latestRange(in *In) (recent, older difference) {
	if in.OverwritesSince == 0 || o.latest.entries == nil {
		return difference{}, difference{}
	}
	indexes := difference{from: o.latest.from(), to: o.latest.to()}
	if o.latest.event < in.OverwritesSince {
		return difference{}, indexes
	}
	return indexes, difference{}
}

// rowsWanted returns how many rows to set aside below the logs. spareRows is how many the table can afford to leave
// empty. In free play, overwrites claim at most one row unless more are reserved.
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

// CountOverwrites returns the number of rows needed for v's overwritten entries.
func CountOverwrites(v *cluster.View, in In) int {
	var o overwrites
	o.find(v, &in)
	return o.count
}
