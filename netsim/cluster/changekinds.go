package cluster

import (
	"slices"

	"raftarium/raft"
)

type changeKind struct {
	noun    string   // its name in the narration
	cancels []string // verbs whose waiting requests for the same servers are cancelled
	// addsVoters and removesVoters determine which blockers can apply to the change.
	addsVoters, removesVoters bool
	// edit applies the change to c for one server. It returns "" on success, or else the reason for failure.
	edit func(c *raft.Config, id raft.ID) string
}

var adding = changeKind{
	noun: "Adding", cancels: []string{"remove"},
	edit: func(c *raft.Config, id raft.ID) string {
		if standing(c, id) == Outside {
			c.Learners = append(c.Learners, id)
		}
		return ""
	},
}

var promoting = changeKind{
	noun: "Promoting", cancels: []string{"demote"}, addsVoters: true,
	edit: func(c *raft.Config, id raft.ID) string {
		if standing(c, id) == Learner {
			c.Learners = except(c.Learners, id)
			c.Voters = append(c.Voters, id)
		}
		return reasonUnless(standing(c, id) == Voter, "is not a learner")
	},
}

var demoting = changeKind{
	noun: "Demoting", cancels: []string{"promote"}, removesVoters: true,
	edit: func(c *raft.Config, id raft.ID) string {
		if standing(c, id) == Voter {
			c.Voters = except(c.Voters, id)
			c.Learners = append(c.Learners, id)
		}
		return reasonUnless(standing(c, id) == Learner, "is not a member")
	},
}

var removing = changeKind{
	noun: "Removing", cancels: []string{"add", "promote", "demote"}, removesVoters: true,
	edit: func(c *raft.Config, id raft.ID) string {
		c.Voters = except(c.Voters, id)
		c.Learners = except(c.Learners, id)
		return ""
	},
}

// except returns a copy of list without ids.
func except(list []raft.ID, ids ...raft.ID) []raft.ID {
	return slices.DeleteFunc(slices.Clone(list), func(id raft.ID) bool { return slices.Contains(ids, id) })
}
