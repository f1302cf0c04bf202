package failure

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// OldTermRule is the rule that a [cluster.OldTermCommit] breaks.
const OldTermRule = "A leader may count replicas only for entries of its term (§5.4.2, Figure 8)."

// lostEntryProperties are the properties that a run can violate by losing a committed entry.
var lostEntryProperties = []check.Property{check.LeaderCompleteness, check.StateMachineSafety, check.AckDurable, check.CommitMonotonic}

// LikelyCause is the old-term commit that a violation is blamed on.
type LikelyCause struct {
	Commit cluster.OldTermCommit
	// Earlier counts the old-term commits before this one, and First is the first of them.
	Earlier int
	First   check.Moment
}

// FindLikelyCause returns the last of a run's old-term commits that precedes v and includes its index, or nil.
func FindLikelyCause(commits []cluster.OldTermCommit, v *check.Violation) *LikelyCause {
	if !slices.Contains(lostEntryProperties, v.Property) {
		return nil
	}
	for i, c := range slices.Backward(commits) {
		includesIndex := c.From <= v.Index && v.Index <= c.To
		if includesIndex && c.Event <= v.Event {
			return &LikelyCause{Commit: c, Earlier: i, First: commits[0].Moment}
		}
	}
	return nil
}

// lines renders the cause like a report's headline. c may be nil.
func (c *LikelyCause) lines(s Style) []Line {
	if c == nil {
		return nil
	}
	title := Span{fmt.Sprintf("likely cause at %s, in event %d:", FormatTime(c.Commit.At), c.Commit.Event), Cause}
	indent := Line{spaces(2)}
	if s.Terminal { // the earlier commits would cost a row that is better spent on an event
		step := wrapIndented(indent, c.Commit.String(), Plain, s.width())
		return slices.Concat([]Line{{title}}, step, wrapIndented(indent, OldTermRule, Plain, s.width()))
	}

	lines := []Line{{title, {Text: " " + c.Commit.String()}}, {spaces(2), {Text: OldTermRule}}}
	if c.Earlier > 0 {
		text := fmt.Sprintf("%s broke the same rule, first in event %d.", words.Count(c.Earlier, "earlier step"), c.First.Event)
		lines = append(lines, Line{spaces(2), {Text: text}})
	}
	return lines
}
