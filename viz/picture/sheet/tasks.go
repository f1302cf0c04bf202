package sheet

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/internal/rulename"
	"raftarium/internal/teach/lecture"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/rule"
)

// In the visualizer, a student can try a move, and the program judges the result. On paper, the student needs to be told
// how the cluster behaves, and the teacher needs to know which answers to accept.

// paperTask holds the texts that a turn-based task needs on paper.
type paperTask struct {
	given  string // facts for the student
	accept string // the marking criterion
}

// lessonTasks holds what can't be derived from the built-in lessons' settings.
var lessonTasks = map[string]paperTask{
	"lesson-1": {accept: "exactly three servers are running when the Append commits. It doesn't matter which two have crashed."},
	"lesson-2": {
		given:  "Servers that time out together become candidates before they hear from each other.",
		accept: "S1 to S3 time out together twice, and the third election has a winner.",
	},
	"lesson-3": {accept: "the leader is cut off, and stays cut off while any other server times out and wins."},
	"lesson-4": {accept: "a server other than S1 wins, C1 appends there, and S1 is restarted to receive that entry. S1 must not win first."},
	"lesson-5": {accept: "S4 times out after S1, S2 or S3 has restarted, or after S5 has won and copied its log to S4."},
	"lesson-6": {
		accept: "a server that stores v=a (S2, S3 or a restarted S1) wins first, and C1 then writes at the leader. " +
			"An election alone commits nothing. If S5 wins first, it overwrites v=a.",
	},
	"lesson-7": {accept: "a majority restarts and elects a server with the payment, S5 gets that leader's entries, and S5 then times out."},
	"lesson-8": {
		given: "C1 can reach every server, and retries until it gets a reply. S1 remembers that it's working on this request, " +
			"and doesn't add a retry to its log. It forgets that if it crashes or steps down.",
		accept: "S1 crashes or steps down before entry 3 commits, and a server with that entry wins a later term. " +
			"The retry then becomes entry 4. Healing first fails, because entry 3 commits and C1 stops retrying.",
	},
	"lesson-9": {
		given:  "Clients can reach a server that is cut off.",
		accept: "the leader is cut off, another server wins, C2 writes at the new leader, and only then does C1 read at the old one.",
	},
	"lesson-10": {accept: "exactly two of S1, S2 and S3 restart, and S4 then times out."},
	"lesson-11": {accept: "S1 or S2 wins first, and C1 then writes at the leader. An election alone commits nothing."},
	"lesson-12": {accept: "S3 restarts, and S2 or a restarted S1 wins an election. S3 itself can't win before it has caught up."},
	"lesson-13": {accept: "one follower loses its link to S1, and the other either loses its link too or is timed out. S2 and S3 stay connected."},
	"lesson-14": {
		given: "S2 voted for S1 in term 1. Wiping S2's disk also crashes S2. " +
			"Unlike in Figure 2, S1 never resends an entry that S2 has acknowledged, so it won't refill S2's log.",
		accept: "S2's disk is wiped, S2 restarts, and only then does S3 time out. No server may start term 2.",
	},
}

// newPaperTask describes the task at m. builtIn is the scenario's name, or "" if it isn't built in.
func newPaperTask(m *Moment, builtIn string) paperTask {
	lesson := lessonTasks[builtIn]
	return paperTask{
		given:  describeSettings(m.Turns, m.View) + lesson.given,
		accept: cmp.Or(lesson.accept, "the listed moves reach the task's goal, even if they differ from these."),
	}
}

// describeSettings states the settings that decide what a move does. Each sentence ends with a space.
func describeSettings(task *lecture.Task, v *cluster.View) string {
	text := fmt.Sprintf("Election timers run out after %v to %v. ", v.Timing.ElectionMin, v.Timing.ElectionMax)
	if v.Timing.ElectionMin > task.Turn*script.MaxMoves {
		text = "An election starts only if one of your moves starts it. "
	}

	// Another Raft may lack a rule altogether, so only a rule that is off tells us anything about it.
	isOurs := !v.HasCustomRaft()
	switch {
	case rule.IsOff(v, rulename.LeaderNoop):
		text += "A new leader doesn't add a no-op entry. "
	case isOurs && rule.Holds(v, rulename.LeaderNoop):
		text += "A new leader adds a no-op entry. "
	}
	if isOurs && rule.Holds(v, rulename.PreVote) && rule.Holds(v, rulename.LeaderStickiness) {
		text += "A server that still hears from a leader refuses pre-votes. "
	}

	mayBeCutOff := len(v.Network.Cuts) > 0 || slices.ContainsFunc(task.Moves(), cutsLinks)
	if mayBeCutOff && rule.IsOff(v, rulename.CheckQuorum) {
		text += "Being cut off doesn't make a leader step down. "
	}
	return text
}

func cutsLinks(m *lecture.Move) bool {
	return slices.ContainsFunc(m.Actions, func(a script.Action) bool {
		return slices.Contains([]string{"isolate", "cut", "partition"}, a.Verb())
	})
}
