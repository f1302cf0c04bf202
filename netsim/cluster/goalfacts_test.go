package cluster_test

import "testing"

func TestFactsReportResultsWritesAndTerms(t *testing.T) {
	playAndCheck(t, `servers 3
clients 2
election 1h..2h
without leader-noop pre-vote leader-stickiness check-quorum session-table
workload none
for 3s
at 0s timeout s1
at 0s expect not c1 done
at 100ms isolate s1
at 100ms put c1 x cat via s1
at 100ms timeout s2
at 200ms expect not c1 unanswered
at 400ms expect c1 unanswered
at 400ms expect not c1 done
at 400ms expect leaders 2
at 400ms expect leaders-in-term 1
at 400ms expect not leaders-in-term 2
at 400ms expect not applied x cat
at 400ms crash s1
at 400ms expect s1 term 1
at 400ms expect not s1 term 2
at 400ms expect copies cat 1
at 400ms expect not twice cat
at 400ms expect s1 stores 1 1
at 400ms expect not committed 1 1
at 400ms lose reply
at 400ms append c2 x a
at 2s expect c2 done
at 2s expect not c2 got ""
at 2s expect twice a
at 2s expect copies a 2
at 2s expect committed 1 2
at 2s expect not s1 stores 2 2
at 2s expect applied x aa
at 2s get c1 x via s2
at 3s expect c1 got aa
at 3s expect not c1 unanswered
`)
}
