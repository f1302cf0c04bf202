package figures

import (
	"errors"
	"fmt"
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/internal/site/figures/rows"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// markChecker validates a storyboard's marks against its frames.
type markChecker struct {
	view        article.View
	direction   *article.Direction
	history     *rows.History // nil unless the figure has rows
	hasOnlyRows bool
	arrows      arrowPlan // valid only if history is set
	// showsHarm is set if a rule is switched off, or there is a violation by the last beat.
	showsHarm bool
}

// mark validates m and, if it applies to the ring, adds it to f. The error is worded to follow "the beat marks this,
// but".
func (c *markChecker) mark(f *frame, m article.Mark, beat int) error {
	if m.Kind == article.MarkMajority && c.history != nil { // it may name a server that has left
		return c.history.CheckMajority(m)
	}
	for _, n := range m.Nodes {
		if err := c.checkNode(&f.view, n, m.Role); err != nil {
			return err
		}
	}
	if m.Wrong && !c.showsHarm {
		return errors.New("the run has all rules, and the checkers have found no violation by the last beat")
	}

	switch {
	case m.Kind == article.MarkNodes:
		f.markNodes(m)
		return nil
	case m.Kind == article.MarkMessages && c.view.Cluster:
		return f.markMessages(m.Nodes[0], m.Nodes[1:])
	case m.Kind == article.MarkMessages && c.hasOnlyRows:
		_, err := c.arrows.resolve(m, beat)
		return err
	case m.Kind == article.MarkMessages:
		return errors.New("the figure shows neither the cluster nor rows")
	case m.Kind == article.MarkPart:
		return c.checkPart(&f.view, m)
	case !c.view.Logs:
		return errors.New("the figure does not show the logs")
	case m.First < c.direction.From:
		return fmt.Errorf("the figure shows the logs from entry %d on", c.direction.From)
	}
	return checkEntries(&f.view, m)
}

// checkNode verifies that n is visible and has the given role, if any.
func (c *markChecker) checkNode(v *cluster.View, n article.Node, role string) error {
	lacksRow := c.hasOnlyRows && !c.history.Shows(rows.Endpoint(n))
	if n.IsClient {
		showsClients := c.view.Cluster || c.hasOnlyRows || c.direction.Operations
		if !showsClients || lacksRow || v.Client(kv.ClientID(n.ID)) == nil {
			return fmt.Errorf("the picture does not show C%d", n.ID)
		}
		return nil
	}

	s := v.Server(raft.ID(n.ID))
	if s == nil || lacksRow {
		return fmt.Errorf("the picture does not show S%d", n.ID)
	}
	actual := "crashed"
	if s.Up {
		actual = s.Raft.Role.String()
	}
	if role != "" && role != actual {
		return fmt.Errorf("the state of S%d is %q", n.ID, actual)
	}
	return nil
}

// checkPart verifies that the rows of m's servers show m.Part.
func (c *markChecker) checkPart(v *cluster.View, m article.Mark) error {
	d := c.direction
	hasMemory := d.Vote || c.view.Commit || c.view.Values || c.view.Sessions
	shows := map[article.Part]bool{
		article.PartDisk:     d.Disk,
		article.PartMemory:   d.Disk && hasMemory,
		article.PartCommit:   c.view.Commit,
		article.PartValue:    c.view.Values,
		article.PartTable:    c.view.Sessions,
		article.PartSnapshot: c.view.Logs || d.Snapshots,
		article.PartNext:     d.Next,
		article.PartMatch:    d.Match,
	}
	if c.history == nil || !shows[m.Part] {
		return fmt.Errorf("the figure shows no %s", m.Part)
	}

	for _, n := range m.Nodes {
		s := v.Server(raft.ID(n.ID))
		isOfLeader := m.Part == article.PartNext || m.Part == article.PartMatch
		if isOfLeader && (v.Leader() == nil || v.Leader() == s) {
			return fmt.Errorf("no leader has a %s for S%d", m.Part, n.ID)
		}
		if m.Part == article.PartSnapshot && s.Raft.Snapshot.Index == 0 {
			return fmt.Errorf("the disk of S%d has no snapshot", n.ID)
		}
	}
	return nil
}

// checkEntries verifies that the logs contain the entries that m refers to.
func checkEntries(v *cluster.View, m article.Mark) error {
	first := raft.Index(m.First)
	switch m.Kind {
	case article.MarkColumn:
		if !slices.ContainsFunc(v.Servers, func(s cluster.ServerView) bool { return s.Raft.Entry(first) != nil }) {
			return fmt.Errorf("no log has an entry %d", first)
		}
		return nil
	case article.MarkEqual, article.MarkDifferent:
		return checkComparisons(v, m)
	}

	for _, n := range m.Nodes {
		for i := first; i <= max(first, raft.Index(m.Last)); i++ {
			if _, err := entryOf(v, n, i); err != nil {
				return err
			}
		}
	}
	return nil
}

func checkComparisons(v *cluster.View, m article.Mark) error {
	i := raft.Index(m.First)
	named, err := entryOf(v, m.Nodes[0], i)
	if err != nil {
		return err
	}

	for _, follower := range m.Nodes[1:] {
		own, err := entryOf(v, follower, i)
		equal := err == nil && own.Term == named.Term
		if equal && m.Kind == article.MarkDifferent {
			return fmt.Errorf("the log of S%d has the same entry", follower.ID)
		}
		if !equal && m.Kind == article.MarkEqual {
			return fmt.Errorf("the log of S%d doesn't have the same entry", follower.ID)
		}
	}
	return nil
}

// entryOf returns entry i from a server's log. The server must exist in v.
func entryOf(v *cluster.View, server article.Node, i raft.Index) (*raft.Entry, error) {
	if e := v.Server(raft.ID(server.ID)).Raft.Entry(i); e != nil {
		return e, nil
	}
	return nil, fmt.Errorf("the log of S%d has no entry %d", server.ID, i)
}
