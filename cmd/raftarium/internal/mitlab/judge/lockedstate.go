package judge

import (
	"fmt"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The probe records no state while a goroutine holds its lock, so the last state of a server can be old. The probe
// then says so in a remark. If it ends the run itself, it also records the present states behind their locks. These may
// be half updated, so a report shows them, but no check reads them.

// isLockedRemark reports whether an event announces a state that was read behind a held lock.
func isLockedRemark(e *tape.Event) bool {
	return e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.LockedRemark)
}

// presentState returns the state of the server, or nil if it is unknown or outdated.
func (s *server) presentState() *tape.State {
	if s.outdated != nil {
		return nil
	}
	return s.state
}

// outdatedStates returns a line for each server whose state is outdated, with the age of that state and the line that
// has locked it.
func (j *judge) outdatedStates() (lines []job.Line) {
	for id := range j.servers {
		if remark := j.servers[id].outdated; remark != nil {
			text := fmt.Sprintf("%s is shown as it was before %s, because its later state is behind a held lock", job.Name(id), job.Time(remark.At))
			lines = append(lines, job.Line{Text: text, Site: siteOfRemark(remark), NamesServer: true})
		}
	}
	return lines
}

// lockNote returns the remark for the description of a state that was read behind a held lock, or "".
func (s *server) lockNote() string {
	if s.locked == nil {
		return ""
	}
	holder := "a goroutine"
	if site := siteOfRemark(s.locked); len(site) > 0 {
		holder = site[0].String()
	}
	return "; perhaps half updated, because " + holder + " holds the lock"
}
