package probe

import (
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// Goroutines that send on applyCh can overtake each other. The mistake is then not the send, but the go statement that
// has started them. This file finds that statement when a command skips an index.

// competingSenders returns the go statements of the server's other goroutines that are about to send on applyCh, or
// that come from the same statement as the calling goroutine. label is that of the server's incarnation.
// The caller holds mu.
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

// goStatement returns the site that has started the goroutine with a stack, or "" if it is not in the student's files.
func goStatement(stack string) string { return thisJob.Tree.Site(job.Creator(stack), 1).String() }
