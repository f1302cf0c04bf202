package run

import (
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

type verdictJSON struct {
	Safety       bool                     `json:"safety"`
	ExactlyOnce  bool                     `json:"exactly_once"`
	Linearizable check.Answer             `json:"linearizable"`
	Progress     bool                     `json:"progress"` // false after a stall
	Violations   []findings.ViolationJSON `json:"violations"`
	// Judged lists the properties that were checked. It is omitted if all were.
	Judged []check.Property `json:"judged,omitempty"`
	// Unjudged lists the progress property if Progress is true only because the checkers couldn't decide, for example
	// because no connected majority received a request, or the links and disks are too slow for the timeouts.
	Unjudged []check.Property `json:"unjudged,omitempty"`
	// Unchecked lists the fields that a checker needs and the code left empty, and Ignored the requests that the code
	// never acted on.
	Unchecked []check.Omission `json:"unchecked,omitempty"`
	Ignored   []check.Ignored  `json:"ignored,omitempty"`
}

func newVerdictJSON(v *check.Verdict, results []cluster.Expectation) verdictJSON {
	out := verdictJSON{
		Safety: v.Safety, ExactlyOnce: v.ExactlyOnce, Linearizable: v.Linearizable,
		Progress: v.Progress != check.No, Violations: findings.ViolationsToJSON(v.Violations), Judged: v.Judged,
		Unchecked: v.Unchecked, Ignored: v.Ignored,
	}
	if v.Progress == check.Unknown && v.Judges(check.Progress) {
		out.Unjudged = []check.Property{check.Progress}
	}
	for i, covered := range expectedViolations(v.Violations, results) {
		out.Violations[i].Expected = covered
	}
	return out
}
