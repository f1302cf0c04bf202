package rows

import (
	"raftarium/cmd/internal/article"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// mark is a mark of a beat in one row, or around one column of the logs.
type mark struct {
	kind        markKind
	row         int // for a column, the last row of a server
	first, last raft.Index
	part        article.Part
	tone        tone
	words       string // stand below the row
	leader      int    // the other row of a comparison
}

type markKind int

const (
	nameMark markKind = iota
	cellsMark
	columnMark
	partMark
	comparisonMark
)

// addMarks turns the marks of an author into those of a table.
func addMarks(t *Table, o *Options, m Moment) {
	for _, authored := range m.Marks {
		base := mark{
			first: raft.Index(authored.First),
			last:  raft.Index(max(authored.First, authored.Last)),
			part:  authored.Part,
			tone:  marked,
			words: authored.Words,
		}
		if authored.Wrong {
			base.tone = harmful
		}

		switch authored.Kind {
		case article.MarkNodes:
			if o.besideRing() { // which has the words
				base.words = ""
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
			base.tone = refusing
			if authored.Kind == article.MarkEqual {
				base.tone = agreeing
			}
			t.markRows(base, comparisonMark, authored.Nodes[1:])
		}
	}
}

// markCopies frames the column of a server's entry, and marks and counts the copies of that entry.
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
			config = own // the leader may have gone on to the next one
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
	m.words = joined(": ", "on "+number(copies)+" of "+number(len(v.Config.Voters)), m.words)
	t.markColumn(m)
}
