package cli

import (
	"fmt"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// report is the final report of `run`. Its JSON is the output of `run --json`.
type report struct {
	Seed           uint64      `json:"seed"`
	Servers        int         `json:"servers"`
	Clients        int         `json:"clients"`
	VirtualSeconds float64     `json:"virtual_seconds"`
	WallSeconds    float64     `json:"wall_seconds"`
	Events         uint64      `json:"events"`
	Messages       uint64      `json:"messages"`
	Elections      uint64      `json:"elections"`
	Ops            opsReport   `json:"ops"`
	Committed      uint64      `json:"committed"`
	Verdict        verdictJSON `json:"verdict"`
	Digest         string      `json:"digest"`
	// Interrupted reports that the run was interrupted. The report covers the run up to that
	// moment.
	Interrupted bool `json:"interrupted,omitempty"`
	// Bug is the seeded bug of the code, or "".
	Bug string `json:"bug,omitempty"`
	skippedSteps
	// Story contains the steps of the subject of --about.
	Story []storyLine `json:"story,omitempty"`
	// Open is the command that opens the run one event before its first violation. Link does the
	// same in a browser; it is "" if it would be too long.
	Open string `json:"open,omitempty"`
	Link string `json:"link,omitempty"`

	outcomes // the results of the scenario's "expect" lines, "when" lines and tasks
	textDetails
}

// textDetails has the parts of a report that its JSON omits.
type textDetails struct {
	virtual, wall time.Duration
	lost          uint64   // messages
	without       []string // the disabled rules
	obstacle      string   // to progress at the end of the run, or ""
	program       string   // the name of this program in commands
	replay        string   // the command that repeats the run
	explained     bool     // the text lists all violations, with their causes
	evidence      postmortem.Evidence
	// checked is the result of the checkers. report.Verdict has the same violations in the same order.
	checked       check.Verdict
	verdictStatus int // the exit status for the violations that the scenario does not expect
}

type opsReport struct {
	Put                  uint64 `json:"put"`
	Append               uint64 `json:"append"`
	Get                  uint64 `json:"get"`
	Retries              uint64 `json:"retries"`
	DuplicatesSuppressed uint64 `json:"duplicates_suppressed"`
	AnsweredFromSession  uint64 `json:"answered_from_session"`
	// Expired is the number of operations that clients gave up because their session had expired.
	// Busy is the number of refused requests.
	Expired        uint64 `json:"expired"`
	Busy           uint64 `json:"busy"`
	CompareAndSwap uint64 `json:"cas,omitempty"`
}

// newReport returns the statistics of a run that has just ended, with its final verdict v. The caller adds the parts that
// need more than its session, such as Story, Link and outcomes.
func newReport(played *playedRun, v check.Verdict, o runOptions) *report {
	s := played.session
	wall := time.Since(played.began)
	cfg, st := s.Config(), s.Stats()
	details := textDetails{
		virtual: s.Now().Duration(), wall: wall, lost: st.Lost, without: cfg.Without,
		program: o.program, replay: o.replay, explained: o.explain, checked: v,
	}
	details.verdictStatus, _ = unexpected(&v, s.Expectations())
	ended := st.Puts + st.Appends + st.Gets + st.CompareAndSwaps + st.Expired
	if ended > 0 || len(s.Outstanding(nil)) > 0 { // nothing obstructs a run without operations
		details.obstacle = s.Obstacle()
	}

	return &report{
		Seed: cfg.Seed, Servers: cfg.Servers, Clients: cfg.Clients, Bug: cfg.Bug,
		VirtualSeconds: details.virtual.Seconds(), WallSeconds: wall.Seconds(),
		Events: st.Events, Messages: st.Messages, Elections: st.Elections, Committed: uint64(st.Committed),
		Ops: opsReport{
			Put: st.Puts, Append: st.Appends, Get: st.Gets, CompareAndSwap: st.CompareAndSwaps,
			Retries: st.Retries, DuplicatesSuppressed: st.DuplicatesSuppressed, AnsweredFromSession: st.AnsweredFromSession,
			Expired: st.Expired, Busy: st.Busy,
		},
		Verdict:      newVerdictJSON(&v, s.Expectations()),
		Digest:       fmt.Sprintf("%016x", s.Digest()),
		skippedSteps: newSkippedSteps(slices.Concat(s.Skipped(), s.Unfinished())),
		Interrupted:  played.interrupted(),
		outcomes:     outcomes{LinkDiffers: played.linkDiffers},
		textDetails:  details,
	}
}

// shownSteps is the maximum number of steps in NotDone.
const shownSteps = 10

type skippedSteps struct {
	// NotDone contains the first steps of the scenario that could not be performed, with the
	// reasons. NotDoneCount is the number of all such steps.
	NotDone      []string `json:"not_done,omitempty"`
	NotDoneCount int      `json:"not_done_count,omitempty"`
	// FaultsNotDone is the number of random faults that were impossible: their server had left, or
	// there was no leader.
	FaultsNotDone uint64 `json:"faults_not_done,omitempty"`
}

func newSkippedSteps(skipped []cluster.Skipped) (s skippedSteps) {
	for _, sk := range skipped {
		if sk.Random {
			s.FaultsNotDone++
			continue
		}
		s.NotDoneCount++
		if s.NotDoneCount <= shownSteps {
			s.NotDone = append(s.NotDone, fmt.Sprintf("%s: %v", sk.Step, sk.Err))
		}
	}
	return s
}

// status returns the exit status of a run.
func (r *report) status() int { return worseStatus(r.verdictStatus, r.worst) }
