// Package hidden describes the parts of the picture that a lesson has not introduced yet. A first lesson may hide
// the roles, the terms and the logs, so that a beginner meets one idea at a time.
package hidden

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/facts"
)

// Parts is a set of hidden parts. The drawing and the tree omit them.
type Parts script.Parts

// Roles reports whether leaders, candidates and followers look alike.
func (p Parts) Roles() bool { return script.Parts(p).Has(script.PartRoles) }

// Terms reports whether the numbers of terms are hidden.
func (p Parts) Terms() bool { return script.Parts(p).Has(script.PartTerms) }

// Logs reports whether the logs are hidden.
func (p Parts) Logs() bool { return script.Parts(p).Has(script.PartLogs) }

// Tools reports whether the controls of free play are hidden, as they are for beginners.
func (p Parts) Tools() bool { return script.Parts(p).Has(script.PartTools) }

// HidesRoleOf reports whether a server's role is hidden. A fault is never hidden.
func (p Parts) HidesRoleOf(s *cluster.ServerView) bool {
	runs := s.Up && !s.Paused && s.Failed == ""
	return runs && p.Roles()
}

// SpokenRole returns the role of a server for a screen reader.
func (p Parts) SpokenRole(s *cluster.ServerView) string {
	if p.HidesRoleOf(s) {
		return "running"
	}
	return facts.Role(s)
}
