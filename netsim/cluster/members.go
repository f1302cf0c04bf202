package cluster

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// memberVerbs are the actions that change the membership. Each submits a request to the
// operator: see operator.go.
var memberVerbs = []verb{fault(planAdd), fault(planPromote), fault(planRemove)}

// change describes one kind of membership change.
type change struct {
	noun    string   // its name in the narration
	cancels []string // verbs whose waiting requests for the same servers it cancels
	// addsVoters and removesVoters select the reasons for which the change may have to wait.
	addsVoters, removesVoters bool
	// edit changes a configuration for one server. It returns "", or the reason why it cannot.
	edit func(c *raft.Config, id raft.ID) string
}

var adding = change{
	noun: "Adding", cancels: []string{"remove"},
	edit: func(c *raft.Config, id raft.ID) string {
		if standing(c, id) == Outside {
			c.Learners = append(c.Learners, id)
		}
		return ""
	},
}

func planAdd(w *World, a script.Add) (effect, error) {
	ids, err := memberTargets(w, a, a.Servers, func(id raft.ID, is Standing) string {
		if w.pending("remove", id) {
			return ""
		}
		return cmp.Or(require(is != Learner, "is a learner already: promote it"), require(is != Voter, "votes already"))
	})
	return func() string {
		w.join(ids)
		w.submit(request{change: &adding, action: a, ids: ids, joint: a.Joint})
		return "You add " + names(ids) + " to the cluster"
	}, err
}

var promoting = change{
	noun: "Promoting", addsVoters: true,
	edit: func(c *raft.Config, id raft.ID) string {
		if standing(c, id) == Learner {
			c.Learners, c.Voters = except(c.Learners, id), append(c.Voters, id)
		}
		return require(standing(c, id) == Voter, "is no learner")
	},
}

func planPromote(w *World, a script.Promote) (effect, error) {
	ids, err := memberTargets(w, a, a.Servers, func(id raft.ID, is Standing) string {
		return cmp.Or(require(is != Voter, "votes already"), require(is == Learner || w.pending("add", id), "is no learner: add it first"))
	})
	return func() string {
		if len(ids) == 0 {
			return "Nobody is a learner"
		}
		w.submit(request{change: &promoting, action: a, ids: ids, joint: a.Joint, force: a.Force})
		return "You ask that " + names(ids) + " become " + aOr(len(ids), "a voter", "voters")
	}, err
}

var removing = change{
	noun: "Removing", cancels: []string{"add", "promote"}, removesVoters: true,
	edit: func(c *raft.Config, id raft.ID) string {
		c.Voters, c.Learners = except(c.Voters, id), except(c.Learners, id)
		return ""
	},
}

func planRemove(w *World, a script.Remove) (effect, error) {
	ids, err := memberTargets(w, a, a.Servers, func(id raft.ID, is Standing) string {
		return require(is != Outside || w.pending("add", id), "belongs to no configuration: there is nothing to remove it from")
	})
	if err != nil {
		return nil, err
	}
	return func() string {
		w.submit(request{change: &removing, action: a, ids: ids, joint: a.Joint, force: a.Force})
		return "You remove " + names(ids) + " from the cluster"
	}, keepsAVoter(w.config(), ids)
}

// memberTargets is World.targets for a membership change. It also refuses a server for which the
// same change is in progress.
func memberTargets(w *World, a script.Action, t script.Target, fits func(raft.ID, Standing) string) ([]raft.ID, error) {
	return w.targets(t, func(s *server) string {
		if w.pending(a.Verb(), s.id) {
			return "is asked for already: wait until that has come about or is given up"
		}
		return fits(s.id, standing(w.config(), s.id))
	})
}

// keepsAVoter returns an error if ids contains all voters of a configuration.
func keepsAVoter(c *raft.Config, ids []raft.ID) error {
	if len(except(c.Voters, ids...)) == 0 {
		return fmt.Errorf("nobody would be left to vote without %s: leave a voter out", names(ids))
	}
	return nil
}

// except returns a copy of a list without the given servers.
func except(list []raft.ID, ids ...raft.ID) []raft.ID {
	return slices.DeleteFunc(slices.Clone(list), func(id raft.ID) bool { return slices.Contains(ids, id) })
}
