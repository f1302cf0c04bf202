package failure

import (
	"cmp"
	"strings"
	"testing"

	"raftarium/raft"
	"raftarium/tests/builtin"
)

// A report introduces this text as what happens with the rule on, so it must not describe the opposite.
func TestARulesTextInAReportNeverDescribesItsAbsence(t *testing.T) {
	code := builtin.Code()
	for _, rule := range code.Rules() {
		text := cmp.Or(rule.Brief, rule.Summary)
		if rule.Kind != raft.Cost && strings.Contains(strings.ToLower(text), "without the rule") {
			t.Errorf("rule %s: a report presents %q as what happens with the rule on, want a Brief that doesn't say \"without the rule\"", rule.Name, text)
		}
	}
}
