package narration

import (
	"fmt"

	"raftarium/internal/words"
)

// briefStages holds short forms for the stages whose sentences can be long.
var briefStages = map[Stage]string{
	Blocked: "has to wait", Uncertain: "is uncertain", Impossible: "fails", TimedOut: "has timed out", Completed: "is done",
}

func changeBrief(n *Note) string {
	if n.change.stage == TimedOut && n.change.entry != 0 {
		return changeSubject(n) + " has timed out, but its entry may still commit"
	}
	if brief := briefStages[n.change.stage]; brief != "" {
		return changeSubject(n) + " " + brief
	}
	return ""
}

func changeText(n *Note) string { return changeSubject(n) + " " + stageText(n) }

func changeSubject(n *Note) string { return n.change.noun + " " + words.Names(n.servers) }

// stageText returns a verb phrase for a membership change's stage.
func stageText(n *Note) string {
	switch n.change.stage {
	case AwaitsLeader:
		return "waits for a leader"
	case AwaitsJoin:
		return "waits until the servers are added"
	case Blocked:
		return "has to wait: " + n.Line
	case Appended:
		return fmt.Sprintf("is in %s's log as entry %d", n.server(), n.change.entry)
	case Uncertain:
		if n.change.mayOverlap { // a leader then also abandons a change when it accepts the next one
			return "is uncertain"
		}
		return "is uncertain because " + n.server() + " is no longer the leader; the operator will retry"
	case Impossible:
		return "fails: " + n.Line
	case Rejected:
		return "is refused by " + n.server() + " as impossible"
	case TimedOut:
		return n.Line
	}
	return "is done: " + configText(n.config)
}

func configUsedText(n *Note) string {
	return fmt.Sprintf("%s uses the configuration of entry %d from now on: %s", n.server(), n.Index, configText(n.config))
}

// configText lists the members of a configuration.
func configText(c *configDetails) string {
	var text string
	switch {
	case len(c.Outgoing) == 0:
		text = words.Names(c.Voters) + words.ByCount(len(c.Voters), " is the only voter", " are the voters")
	case c.bothMajorities:
		text = "decisions need a majority of " + words.Names(c.Outgoing) + " and a majority of " + words.Names(c.Voters)
	default:
		text = "the old voters are " + words.Names(c.Outgoing) + ", and the new ones " + words.Names(c.Voters)
	}
	if n := len(c.Learners); n > 0 {
		text += ", and " + words.Names(c.Learners) + words.ByCount(n, " is a learner", " are learners")
	}
	return text
}

func serverLeavesText(n *Note) string {
	return n.server() + " is down and belongs to no configuration, so it leaves the network"
}
