package exam

import (
	reads "raftarium/tests/exercises/08-reads/exam"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

func earlier() lab.Exercise { return reads.Exercise() }

func steps() []lab.Step {
	return []lab.Step{
		{Title: "Read the configuration from the log", Tests: []string{"reads-config"}},
		{Title: "Append a change", Tests: []string{"appends-change", "refuses-change", "leads-all-members", "returns"}},
		{Title: "Say how the change has ended", Tests: []string{"second-answer"}},
		{Title: "Count only the voters", Tests: []string{"counts-voters", "learner", "learners-elect", "remove"}},
		{Title: "Change only one voter", Tests: []string{"one-voter"}},
		{Title: "Make one change at a time", Tests: []string{"answers", "promote"}},
		{Title: "Promote only a learner that has caught up", Tests: []string{"new-voter"}},
		{Title: "Step down when you are removed", Tests: []string{"steps-down"}},
		{Title: "Let a removed server finish its removal", Tests: []string{"remove-leader", "one-at-a-time"}},
		{Title: "Put the configuration into the snapshots", Tests: []string{"remembers", "in-snapshots", "churn", "deterministic", "hunt"}},
	}
}

func checks() []lab.Test {
	return []lab.Test{
		ladder.Check("reads-config", "a server uses the latest configuration in its log", readsConfig),
		ladder.Check("appends-change", "a leader appends a change, and sends its log to the new server", appendsChange),
		ladder.Check("refuses-change", "a follower refuses a change", refusesChange),
		ladder.Check("counts-voters", "votes, commits and reads need a majority of the present voters", countsVoters),
		ladder.Check("leads-all-members", "a new leader sends its log to a server that an earlier leader has added", leadsAllMembers),
		ladder.Check("second-answer", "an accepted change gets the second answer Done or Lost", secondAnswer),
		ladder.Check("steps-down", "a leader steps down when its own removal is committed", removedLeaderStepsDown),
	}
}
