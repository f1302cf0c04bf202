package cli

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/story"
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
	outcomes

	// The other fields are for the text and the exit status.
	virtual, wall time.Duration
	lost          uint64
	without       []string
	obstacle      string // to progress, at the end
	replay        string
	program       string
	explained     bool // the text lists all violations, with their causes
	evidence      postmortem.Evidence
	// verdict is the source of Verdict, and never changes. Both have the same violations in the same order.
	verdict check.Verdict
	results []cluster.Expectation // of the current future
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

type verdictJSON struct {
	Safety       bool            `json:"safety"`
	ExactlyOnce  bool            `json:"exactly_once"`
	Linearizable check.Answer    `json:"linearizable"`
	Progress     bool            `json:"progress"` // false after a stall
	Violations   []violationJSON `json:"violations"`
	// Judged contains the properties that were checked. It is omitted if all were.
	Judged []check.Property `json:"judged,omitempty"`
	// Unjudged contains progress if progress is true only because nothing was expected: no
	// connected majority received a request, or links and disks are too slow for the timeouts.
	Unjudged []check.Property `json:"unjudged,omitempty"`
}

func newVerdictJSON(v *check.Verdict, results []cluster.Expectation) verdictJSON {
	out := verdictJSON{
		Safety: v.Safety, ExactlyOnce: v.ExactlyOnce, Linearizable: v.Linearizable,
		Progress: v.Progress != check.No, Violations: violationLines(v.Violations), Judged: v.Judged,
	}
	if v.Progress == check.Unknown && v.Judges(check.Progress) {
		out.Unjudged = []check.Property{check.Progress}
	}
	for i, covered := range expected(v.Violations, results) {
		out.Violations[i].Expected = covered
	}
	return out
}

type violationJSON struct {
	Property check.Property `json:"property"`
	Seconds  float64        `json:"at_seconds"`
	Event    uint64         `json:"event"`
	Server   uint16         `json:"server,omitempty"`
	Text     string         `json:"text"`
	// Expected reports that the scenario expects the violation, or one that precedes it.
	Expected bool `json:"expected,omitempty"`
	// Causes is the chain of causes of the violation, the first cause first (--explain).
	Causes  []chainLine  `json:"causes,omitempty"`
	Against *againstJSON `json:"against,omitempty"`
}

// againstJSON is the event that a violation contradicts.
type againstJSON struct {
	Seconds float64     `json:"at_seconds"`
	Event   uint64      `json:"event"`
	Text    string      `json:"text"`
	Causes  []chainLine `json:"causes,omitempty"`

	at netsim.Time
}

func newAgainst(a *check.Against) *againstJSON {
	if a.Event == 0 {
		return nil
	}
	return &againstJSON{Seconds: a.At.Duration().Seconds(), Event: uint64(a.Event), Text: a.Text, at: a.At}
}

func (r *runner) report(v check.Verdict, wall time.Duration) *report {
	r.explain()
	r.narrate()
	cfg, st := r.session.Config(), r.session.Stats()
	rep := &report{
		Seed: cfg.Seed, Servers: cfg.Servers, Clients: cfg.Clients,
		VirtualSeconds: r.session.Now().Duration().Seconds(), WallSeconds: wall.Seconds(),
		Events: st.Events, Messages: st.Messages, Elections: st.Elections,
		Ops: opsReport{
			Put: st.Puts, Append: st.Appends, Get: st.Gets, CompareAndSwap: st.CompareAndSwaps,
			Retries: st.Retries, DuplicatesSuppressed: st.DuplicatesSuppressed, AnsweredFromSession: st.AnsweredFromSession,
			Expired: st.Expired, Busy: st.Busy,
		},
		Committed: uint64(st.Committed),
		Verdict:   newVerdictJSON(&v, r.session.Expectations()),
		Digest:    fmt.Sprintf("%016x", r.session.Digest()), Interrupted: r.interrupted,
		Bug:     cfg.Bug,
		virtual: r.session.Now().Duration(), wall: wall, lost: st.Lost,
		without: cfg.Without, replay: r.o.replay, explained: r.o.explain, verdict: v, results: r.session.Expectations(),
	}

	ended := st.Puts + st.Appends + st.Gets + st.CompareAndSwaps + st.Expired
	if ended > 0 || len(r.session.Outstanding(nil)) > 0 { // nothing obstructs a run without operations
		rep.obstacle = r.session.Obstacle()
	}
	rep.skippedSteps = newSkippedSteps(slices.Concat(r.session.Skipped(), r.session.Unfinished()))
	return rep
}

// addCauses adds the chains of causes to the violations of a report. Their marks need replays of the
// run, so an interrupt leaves them out.
func (r *runner) addCauses(ctx context.Context, rep *report) (err error) {
	var marks story.Marks
	if len(r.chains) > 0 && !r.interrupted {
		chains := slices.Collect(maps.Values(r.chains))
		marks, err = guarded(ctx, func(context.Context) (story.Marks, error) { return marksOf(r.code, r.sc, chains...), nil })
	}
	for i, x := range rep.verdict.Violations {
		line := &rep.Verdict.Violations[i]
		chain, other := r.chains[x.Event], r.chains[x.Against.Event]
		line.Causes = chainLines(chain, marks)
		if line.Against != nil {
			line.Against.Causes = chainLines(other, marks)
		}
	}

	if err != nil || !r.o.explain || r.interrupted || len(rep.verdict.Violations) == 0 {
		return err
	}
	return r.addSuspects(ctx, &rep.Verdict.Violations[0], rep.verdict.Violations[0], marks)
}

// addSuspects extends the causes of a violation by withSuspects, unless one of its two chains has a mark already.
func (r *runner) addSuspects(ctx context.Context, line *violationJSON, v check.Violation, marks story.Marks) error {
	causes := line.Causes
	if marked(causes, chainLines(r.chains[v.Against.Event], marks)) {
		return nil
	}
	longer, err := guarded(ctx, func(context.Context) ([]chainLine, error) { return withSuspects(causes, r.code, r.sc, &v), nil })
	if err == nil {
		line.Causes = longer
	}
	return err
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

// violationLines converts violations to JSON values.
func violationLines(list []check.Violation) []violationJSON {
	lines := make([]violationJSON, len(list))
	for i, x := range list {
		lines[i] = violationJSON{
			Property: x.Property, Seconds: x.At.Duration().Seconds(), Event: uint64(x.Event),
			Server: uint16(x.Server), Text: x.Text, Against: newAgainst(&x.Against),
		}
	}
	return lines
}

// status returns the exit status of a run.
func (r *report) status() int {
	status, _ := unexpected(&r.verdict, r.results)
	return worseStatus(status, r.worst)
}
