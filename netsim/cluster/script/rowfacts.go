package script

import (
	"errors"
	"fmt"
	"strings"

	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

// rowFacts has the parts of a file's rows that a [Given] cannot hold.
type rowFacts struct {
	hole     string    // a sentence on the first hole in a log, or ""
	conflict string    // sentences on different commands in one entry, or ""
	leaders  []raft.ID // the servers with this label
	remarks  []string  // sentences on the reading of the rows

	isPicture bool // the file has only rows
}

// readRows returns the facts of a picture, or of the rows among the header lines of a scenario.
func (s Source) readRows() (facts rowFacts) {
	if p, ok, _ := s.picture(); ok {
		facts = rowFacts{conflict: p.Conflict, leaders: p.Leaders, remarks: p.Remarks, isPicture: true}
		if len(p.Down) > 0 {
			facts.remarks = append(facts.remarks, fmt.Sprintf("The run begins with `%v`.", crashOf(p.Down)))
		}
		return facts
	}
	return s.readHeaderRows()
}

// readHeaderRows returns the facts of the rows above the first step of a scenario.
func (s Source) readHeaderRows() (facts rowFacts) {
	var down []raft.ID
	var rows []logrows.Row
	for line := range strings.Lines(s.Text) {
		if strings.HasPrefix(line, "at ") {
			break
		}
		row, err := logrows.Line(strings.TrimRight(line, "\n"))
		if errors.Is(err, logrows.ErrHole) && facts.hole == "" {
			facts.hole = fmt.Sprintf("In the log of S%d, %v.", row.ID, err)
		}
		if row.Leader {
			facts.leaders = append(facts.leaders, row.ID)
		}
		if row.Down {
			down = append(down, row.ID)
		}
		facts.remarks = append(facts.remarks, row.Remarks...)
		if row.ID != raft.None {
			rows = append(rows, row)
		}
	}

	conflict, doubts := logrows.CompareCommands(rows)
	facts.conflict = conflict
	facts.remarks = append(facts.remarks, doubts...)
	// The steps of a scenario are the author's, and may have futures. So a label adds none.
	facts.remarks = append(facts.remarks, downRemarks(down)...)
	return facts
}

// rowRemarks returns the first hole in the given logs, or "", and sentences on the reading of their rows.
func (s *Scenario) rowRemarks() (hole string, remarks []string) {
	facts := s.Source.readRows()
	remarks = append(facts.remarks, s.Config.Given.leaderRemarks(facts.leaders)...)
	// A picture has its own notation for terms with several digits.
	if hint := s.Config.Given.digitsHint(); hint != "" && !facts.isPicture {
		remarks = append(remarks, hint)
	}
	return facts.hole, remarks
}
