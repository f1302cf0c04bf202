package probe

import (
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Goroutines that send on applyCh can overtake each other. The mistake is then not the send, but the go statement that
// has started them. This file finds that statement when a command skips an index.

// recordSenders records the go statements of the goroutines that compete for applyCh, if the calling one is about
// to send a command too early. A sender with a mutex overtakes nobody. The caller holds mu.
func (inc *incarnation) recordSenders(m applyMsg) {
	skipsIndex := m.isCommand && m.index > inc.highestOnApplyCh+1
	inc.highestOnApplyCh = max(inc.highestOnApplyCh, m.index)
	checksOrder := !thisJob.Course && !thisJob.Service
	if !skipsIndex || !checksOrder || !inc.isRecorded() || inc.locksHeld.Load() > 0 {
		return
	}
	for _, statement := range inc.competingSenders() {
		emit(tape.Event{Kind: tape.Remark, Server: inc.globalID, N: m.index, Text: job.SenderRemark + statement})
	}
}

// competingSenders returns the go statements of the server's other goroutines that are about to send on applyCh, or
// that come from the same statement as the calling goroutine. The caller holds mu.
func (inc *incarnation) competingSenders() (statements []string) {
	stacks := allStacks()
	own := goStatement(stacks[0])
	for _, stack := range stacks[1:] {
		header, _, _ := strings.Cut(stack, "\n")
		if !strings.Contains(header, inc.label) {
			continue
		}
		statement := goStatement(stack)
		competes := statement == own || strings.Contains(stack, markOffer)
		if competes && statement != "" {
			statements = append(statements, statement)
		}
	}
	slices.Sort(statements)
	return slices.Compact(statements)
}

// goStatement returns the site that has started the goroutine with a stack, or "" if it is not in the student's files.
func goStatement(stack string) string { return thisJob.Tree.Site(job.Creator(stack), 1).String() }
