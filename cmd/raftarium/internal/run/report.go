package run

import (
	"fmt"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/failure"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// report holds the results of a whole run. `run --json` prints it as JSON.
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
	// Interrupted is set if the run was cut short, in which case the report covers only the part that ran.
	Interrupted bool `json:"interrupted,omitempty"`
	// Bug names the active seeded bug, if any.
	Bug string `json:"bug,omitempty"`
	skippedSteps
	// Story is the explanation requested with --about.
	Story []explanationLine `json:"story,omitempty"`
	// ReplayFault says why replays of the run can't be trusted. If it's set, there is no Story.
	ReplayFault string `json:"replay_fault,omitempty"`
	// Assumed lists the features that a failing run needs, and that the server or client may lack.
	Assumed []string `json:"assumed,omitempty"`
	// OldTermCommits is nil unless a leader committed an earlier term's entry by counting replicas. LikelyCause is the
	// one of those commits that the first violation is blamed on, or nil.
	OldTermCommits *oldTermSteps               `json:"old_term_commits,omitempty"`
	LikelyCause    *findings.OldTermCommitJSON `json:"likely_cause,omitempty"`
	// Open is the command that opens the run one event before its first violation. Link does the
	// same in a browser; it is "" if it would be too long.
	Open string `json:"open,omitempty"`
	Link string `json:"link,omitempty"`

	outcomes // the results of the scenario's "expect" lines, "when" lines and tasks
	textDetails
}

// textDetails holds the report fields that aren't in the JSON.
type textDetails struct {
	virtual, wall time.Duration
	lost          uint64   // number of lost messages
	without       []string // the disabled rules
	blocker       string   // what was blocking progress when the run ended, if anything
	program       string   // the program name to use in suggested commands
	replay        string   // the command that repeats the run
	explained     bool     // the text lists all violations, with their causes
	evidence      failure.Evidence
	// checked is the checkers' raw verdict. report.Verdict lists the same violations in the same order.
	checked       check.Verdict
	verdictStatus int // the verdict's exit status, ignoring expected violations

	oldTermCommits []cluster.OldTermCommit
}

type opsReport struct {
	Put                  uint64 `json:"put"`
	Append               uint64 `json:"append"`
	Get                  uint64 `json:"get"`
	Retries              uint64 `json:"retries"`
	DuplicatesSuppressed uint64 `json:"duplicates_suppressed"`
	AnsweredFromSession  uint64 `json:"answered_from_session"`
	// Expired counts the operations that clients abandoned because their session had expired. Busy counts rejected
	// requests.
	Expired        uint64 `json:"expired"`
	Busy           uint64 `json:"busy"`
	CompareAndSwap uint64 `json:"cas,omitempty"`
}

// newReport builds a report from a run that has just ended and its final verdict v. The caller fills in the parts that
// need more than the session, such as Story, Link and outcomes.
func newReport(played *playedRun, v check.Verdict, o runOptions) *report {
	s := played.session
	wall := time.Since(played.began)
	cfg, st := s.Config(), s.Stats()
	details := textDetails{
		virtual: s.Now().Duration(), wall: wall, lost: st.Lost, without: cfg.Without,
		program: o.program, replay: o.replay, explained: o.explain, checked: v, oldTermCommits: s.OldTermCommits(),
	}
	details.verdictStatus, _ = worstUnexpected(&v, s.Expectations())
	if len(details.oldTermCommits) > 0 && len(v.Violations) == 0 { // unsafe, although this run shows no damage
		details.verdictStatus = cli.StatusUnsafe
	}
	ended := st.Puts + st.Appends + st.Gets + st.CompareAndSwaps + st.Expired
	if ended > 0 || len(s.Outstanding(nil)) > 0 { // without operations, nothing can be blocked
		details.blocker = s.Obstacle()
	}

	var assumed []string
	var likelyCause *findings.OldTermCommitJSON
	if len(v.Violations) > 0 {
		likelyCause = findings.LikelyCauseOf(details.oldTermCommits, &v.Violations[0])
		assumed = findings.AssumptionsOf(played.code, played.scenario)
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
		Assumed:      assumed,
		Digest:       fmt.Sprintf("%016x", s.Digest()),
		skippedSteps: newSkippedSteps(slices.Concat(s.Skipped(), s.Unfinished())),
		Interrupted:  played.interrupted(),
		outcomes:     newOutcomes(played),
		textDetails:  details,

		OldTermCommits: newOldTermSteps(details.oldTermCommits),
		LikelyCause:    likelyCause,
	}
}

// maxListedSteps limits the length of NotDone.
const maxListedSteps = 10

type skippedSteps struct {
	// NotDone lists the first few scenario steps that couldn't be performed, and why. NotDoneCount is the total.
	NotDone      []string `json:"not_done,omitempty"`
	NotDoneCount int      `json:"not_done_count,omitempty"`
	// FaultsNotDone counts the random faults that were skipped because their server had left or there was no leader.
	FaultsNotDone uint64 `json:"faults_not_done,omitempty"`
}

func newSkippedSteps(skipped []cluster.Skipped) (s skippedSteps) {
	for _, sk := range skipped {
		if sk.Random {
			s.FaultsNotDone++
			continue
		}
		s.NotDoneCount++
		if s.NotDoneCount <= maxListedSteps {
			s.NotDone = append(s.NotDone, fmt.Sprintf("%s: %v", sk.Step, sk.Err))
		}
	}
	return s
}

// status returns the run's exit status.
func (r *report) status() int { return worseStatus(r.verdictStatus, r.worstStatus) }
