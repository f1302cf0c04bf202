package tests

import (
	"testing"

	"raftarium/raft"
	"raftarium/tests/suite"
)

// BenchmarkMissingRules counts the safety and liveness rules whose absence fails one of the twelve tests, on one seed.
// The manual's benchmarks compare that count with the hunt's.
func BenchmarkMissingRules(b *testing.B) {
	for b.Loop() {
		var tried, noticed float64
		for _, rule := range rules() {
			if rule.Kind == raft.Cost {
				continue
			}
			tried++
			if twelveFailWithout(rule.Name) {
				noticed++
			}
		}
		b.ReportMetric(tried, "rules")
		b.ReportMetric(noticed, "noticed")
	}
}

func twelveFailWithout(rule string) bool {
	for _, test := range suite.Tests() {
		test.Without = []string{rule}
		if _, err := test.Run(ours(), 1); err != nil {
			return true
		}
	}
	return false
}
