package probe

import (
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// Goroutines that send on applyCh can overtake each other. The bug is then in the go statement that started them rather
// than in the send. This file finds that statement when a command skips an index.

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

// goStatement returns the site that started the dumped goroutine, or "" if it's outside the student's files.
func goStatement(stack string) string { return thisJob.Tree.Site(job.Creator(stack), 1).String() }
