package exam

import (
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

func steps() []lab.Step {
	return []lab.Step{
		{Title: "Read the configuration from the log", Tests: []string{"reads-config", "searches-config"}},
		{Title: "Append a change", Tests: []string{"appends-change", "refuses-change", "leads-all-members", "adds-again", "returns"}},
		{Title: "Say how the change has ended", Tests: []string{"second-answer", "ends-once", "state-change"}},
		{Title: "Count only the voters", Tests: []string{
			"counts-voters", "ignores-learners", "ignores-own-copy", "counts-new-voters", "only-voters-stand",
			"learner", "learners-elect", "remove",
		}},
		{Title: "Change only one voter", Tests: []string{"changes-one-voter", "one-voter"}},
		{Title: "Make one change at a time", Tests: []string{"postpones", "answers", "promote"}},
		{Title: "Promote only a learner that has caught up", Tests: []string{"promotes", "new-voter"}},
		{Title: "Step down when you are removed", Tests: []string{"steps-down", "learner-keeps-leader"}},
		{Title: "Let a removed server finish its removal", Tests: []string{"remove-leader", "stands-until-removed", "one-at-a-time"}},
		{Title: "Put the configuration into the snapshots", Tests: []string{
			"snapshot-config", "remembers", "in-snapshots", "churn", "deterministic", "hunt",
		}},
	}
}

func checks() []lab.Test {
	return []lab.Test{
		ladder.Check("reads-config", "a server uses the latest configuration in its log", readsConfig),
		ladder.Check("appends-change", "a leader appends a change, and sends its log to the new server", appendsChange),
		ladder.Check("refuses-change", "a follower refuses a change", refusesChange),
		ladder.Check("counts-voters", "votes, commits and reads need a majority of the current voters", countsVoters),
		ladder.Check("leads-all-members", "a new leader sends its log to a server that an earlier leader added", leadsAllMembers),
		ladder.Check("second-answer", "an accepted change gets a second answer: Done or Lost", secondAnswer),
		ladder.Check("steps-down", "a leader steps down when its own removal is committed", removedLeaderStepsDown),
		ladder.Check("searches-config", "a server finds the latest of several configurations, even after a restart", searchesConfig),
		ladder.Check("adds-again", "a leader sets matchIndex to 0 for a server that joins again", addsServerAgain),
		ladder.Check("ends-once", "an accepted change gets only one second answer", endsChangeOnce),
		ladder.Check("ignores-learners", "a majority of the voters is enough, and learners don't count", ignoresLearners),
		ladder.Check("ignores-own-copy", "a leader that isn't a voter does not count its own copy of an entry toward a majority", ignoresOwnCopy),
		ladder.Check("only-voters-stand", "a server that isn't a voter doesn't start an election when its timer fires, but sets the timer again", onlyVotersCampaign),
		ladder.Check("changes-one-voter", "a leader accepts a request that changes one voter, but refuses a request that changes two voters", changesOneVoter),
		ladder.Check("postpones", "a leader answers Busy while another change could be in progress, and accepts a change afterwards", postponesChanges),
		ladder.Check("promotes", "a leader promotes a server only if it is a learner with all committed entries", promotesLearners),
		ladder.Check("learner-keeps-leader", "a follower that isn't a voter still knows its leader", learnerKeepsLeader),
		ladder.Check("stands-until-removed", "a server that is being removed may start elections until its removal is committed, but not later", campaignsUntilRemoved),
		ladder.Check("snapshot-config", "a server with an empty log uses its snapshot's configuration", startsFromSnapshot),
		ladder.Check("counts-new-voters", "a leader counts the new voters as soon as it has appended a change", countsNewVoters),
		ladder.Check("state-change", "Clone and AppendState include the pending change", changeInState),
	}
}
