package probe

import (
	"cmp"
	"runtime/debug"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// Goroutines that send on applyCh can overtake each other. The bug is then in the go statement that started them rather
// than in the send. This file finds that statement when a command skips an index, or overtakes a snapshot.

// competingSenders returns the go statements of the server's other goroutines that are about to send on applyCh, or
// that come from the same statement as the calling goroutine. label identifies the server's incarnation. The caller
// holds mu.
func competingSenders(label string) (statements []string) {
	stacks := allStacks()
	own := goStatement(stacks[0])
	for _, stack := range stacks[1:] {
		header, _, _ := strings.Cut(stack, "\n")
		if !strings.Contains(header, label) {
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

// snapshotSenders tracks which goroutines send a server's snapshots on applyCh. A goroutine that hasn't started yet
// doesn't reveal what it will send, so competingSenders misses `go func() { applyCh <- snapshot }()`. We recognize that
// sender afterwards, when its snapshot arrives too late.
type snapshotSenders struct {
	skippers map[int]string // the goroutine that sent each command that skipped an index
	sites    map[int]string // the payload for each snapshot's OvertakenRemark
}

func newSnapshotSenders() snapshotSenders {
	return snapshotSenders{skippers: map[int]string{}, sites: map[int]string{}}
}

// onSkip notes that the calling goroutine is about to send a command that skips ahead to index.
func (s *snapshotSenders) onSkip(index int) { s.skippers[index] = goroutineID(string(debug.Stack())) }

// onSnapshot notes that the calling goroutine is about to send the snapshot up to index, with the send statement at.
func (s *snapshotSenders) onSnapshot(index int, at site) {
	stack := string(debug.Stack())
	if goroutineID(stack) == s.skippers[index+1] { // one goroutine chose the wrong order, so nothing was overtaken
		delete(s.sites, index)
		return
	}
	s.sites[index] = cmp.Or(goStatement(stack), at.String())
}

// siteOf returns the go statement that started the sender of the snapshot up to index, or the send statement if that
// goroutine isn't the student's. ok is false if the same goroutine had already sent the next command.
func (s *snapshotSenders) siteOf(index int) (site string, ok bool) {
	site, ok = s.sites[index]
	return site, ok
}

// goroutineID returns the start of a dump, such as "goroutine 7".
func goroutineID(stack string) string {
	id, _, _ := strings.Cut(stack, " [")
	return id
}

// goStatement returns the site that started the dumped goroutine, or "" if it's outside the student's files.
func goStatement(stack string) string { return thisJob.Tree.Site(job.Creator(stack), 1).String() }
