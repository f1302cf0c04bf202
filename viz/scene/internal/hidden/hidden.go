// Package hidden describes the parts of the display that a lesson hasn't introduced yet. An early lesson may hide
// roles, terms and logs, so that beginners meet one idea at a time.
package hidden

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/facts"
)

// Parts is a set of parts to omit from the drawing and the accessibility tree.
type Parts script.Parts

// Roles reports whether leaders, candidates and followers look alike.
func (p Parts) Roles() bool { return script.Parts(p).Has(script.PartRoles) }

// Terms reports whether term numbers are hidden.
func (p Parts) Terms() bool { return script.Parts(p).Has(script.PartTerms) }

// Logs reports whether the logs are hidden.
func (p Parts) Logs() bool { return script.Parts(p).Has(script.PartLogs) }

// Tools reports whether the free-play controls are hidden, as they are for beginners.
func (p Parts) Tools() bool { return script.Parts(p).Has(script.PartTools) }

// HidesRoleOf reports whether s's role is hidden. Faults, such as a crash, are always shown.
func (p Parts) HidesRoleOf(s *cluster.ServerView) bool {
	running := s.Up && !s.Paused && s.Failed == ""
	return running && p.Roles()
}

// SpokenRole returns s's role as announced by screen readers.
func (p Parts) SpokenRole(s *cluster.ServerView) string {
	if p.HidesRoleOf(s) {
		return "running"
	}
	return facts.Role(s)
}
