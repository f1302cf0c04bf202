package rows

import (
	"raftarium/cmd/internal/article"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// mark is a highlight in one row, or around one log column.
type mark struct {
	kind        markKind
	row         int // for a columnMark, the last server row
	first, last raft.Index
	part        article.Part
	tone        tone
	note        string // shown as a note below the row
	leader      int    // the other row of a comparison
}

func (m *mark) outlinesCell(row int, i raft.Index) bool {
	return m.kind == cellsMark && m.row == row && m.first <= i && i <= m.last
}

type markKind int

const (
	nameMark markKind = iota
	cellsMark
	columnMark
	partMark
	comparisonMark
)

// addMarks converts the author's marks and adds them to t.
func addMarks(t *Table, o *Options, m FrameInput) {
	for _, authored := range m.Marks {
		base := mark{
			first: raft.Index(authored.First),
			last:  raft.Index(max(authored.First, authored.Last)),
			part:  authored.Part,
			tone:  toneMarked,
			note:  authored.Label,
		}
		if authored.Wrong {
			base.tone = toneHarm
		}

		switch authored.Kind {
		case article.MarkNodes:
			if o.besideRing() { // the ring already shows the label
				base.note = ""
			}
			t.markRows(base, nameMark, authored.Nodes)
		case article.MarkCells:
			t.markRows(base, cellsMark, authored.Nodes)
		case article.MarkPart:
			t.markRows(base, partMark, authored.Nodes)
		case article.MarkMajority:
			t.markMajority(authored)
		case article.MarkColumn:
			t.markColumn(base)
		case article.MarkCopies:
			markCopies(t, o, base, m.View, m.View.Server(Endpoint(authored.Nodes[0]).Server))
		case article.MarkEqual, article.MarkDifferent:
			base.leader = t.rowOf(Endpoint(authored.Nodes[0]))
			base.tone = toneRefused
			if authored.Kind == article.MarkEqual {
				base.tone = toneAccepted
			}
			t.markRows(base, comparisonMark, authored.Nodes[1:])
		}
	}
}

// markCopies highlights and counts the copies of owner's entry. The count goes below the voter lists if they're shown,
// or else below the outlined column.
func markCopies(t *Table, o *Options, m mark, v *cluster.View, owner *cluster.ServerView) {
	entry := owner.Raft.Entry(m.first)
	hasCopy := func(id raft.ID) bool {
		s := v.Server(id)
		if s == nil {
			return false
		}
		e := s.Raft.Entry(m.first)
		return e != nil && e.Term == entry.Term
	}
	for i := range t.rows {
		if hasCopy(t.rows[i].node.Server) {
			t.marks = append(t.marks, mark{kind: cellsMark, row: i, first: m.first, last: m.first, tone: m.tone})
		}
	}

	if o.Voters {
		config := owner.Raft.Config
		if own, err := raft.DecodeConfig(entry.Data); entry.Kind == raft.EntryConfig && err == nil {
			config = own // the leader may have moved on to the next configuration
		}
		t.addTally("copies of entry "+number(m.first), "stored", &config, hasCopy)
		return
	}

	copies := 0
	for _, id := range v.Config.Voters {
		if hasCopy(id) {
			copies++
		}
	}
	m.note = words.JoinNonEmpty(": ", "on "+number(copies)+" of "+number(len(v.Config.Voters)), m.note)
	t.markColumn(m)
}
