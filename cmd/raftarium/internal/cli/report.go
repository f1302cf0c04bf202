package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script/plain"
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
	// NotDone contains the first steps of the scenario that could not be performed, with the
	// reasons. NotDoneCount is the number of all such steps.
	NotDone      []string `json:"not_done,omitempty"`
	NotDoneCount int      `json:"not_done_count,omitempty"`
	// FaultsNotDone is the number of random faults that were impossible: their server had left, or
	// there was no leader.
	FaultsNotDone uint64 `json:"faults_not_done,omitempty"`
	// Story contains the steps of the subject of --about.
	Story []storyLine `json:"story,omitempty"`
	// Open is the command that opens the run one event before its first violation. Link does the
	// same in a browser; it is "" if it would be too long.
	Open string `json:"open,omitempty"`
	Link string `json:"link,omitempty"`
	outcomes

	virtual, wall time.Duration
	lost          uint64
	without       []string
	obstacle      string // to progress, at the end
	replay        string
	program       string
	explained     bool // the text lists all violations, with their causes
	evidence      postmortem.Evidence
	verdict       check.Verdict
	results       []cluster.Expectation // of the current future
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

// tell writes the event and its chain of causes. It omits the beginning that the chain has in
// common with causes. If the violation before contradicts the same event, tell only refers to it.
func (a *againstJSON) tell(say func(format string, args ...any), causes []chainLine, before *againstJSON) {
	if a == nil {
		return
	}
	if before != nil && before.Event == a.Event && before.Text == a.Text {
		say("this also contradicts event %d", a.Event)
		return
	}
	say("this contradicts the event at %s, number %d: %s", a.at, a.Event, a.Text)
	tellChain(say, a.Causes, causes)
}

// tellChain writes a chain of causes. It omits the beginning that the chain has in common with the
// one before.
func tellChain(say func(format string, args ...any), causes, before []chainLine) {
	told := sharedLines(causes, before)
	if told > 2 {
		say("    (as above up to %s)", strings.TrimSpace(clock(causes[told-1].at)))
	} else {
		told = 0
	}
	for _, c := range causes[told:] {
		say("    %s", c)
	}
}

func (r *runner) report(v check.Verdict, wall time.Duration) *report {
	r.explain()
	r.narrate()
	cfg, st := r.session.Config(), r.session.Stats()
	rep := &report{
		Seed: cfg.Seed, Servers: cfg.Servers, Clients: cfg.Clients,
		VirtualSeconds: r.session.Now().Duration().Seconds(), WallSeconds: wall.Seconds(),
		Events: st.Events, Messages: st.Messages, Elections: st.Elections,
		Ops:       opsReport{st.Puts, st.Appends, st.Gets, st.Retries, st.DuplicatesSuppressed, st.AnsweredFromSession, st.Expired, st.Busy, st.CompareAndSwaps},
		Committed: uint64(st.Committed),
		Verdict: verdictJSON{
			Safety: v.Safety, ExactlyOnce: v.ExactlyOnce, Linearizable: v.Linearizable,
			Progress: v.Progress != check.No, Violations: []violationJSON{}, Judged: v.Judged,
		},
		Digest: fmt.Sprintf("%016x", r.session.Digest()), Interrupted: r.interrupted,
		Bug:     cfg.Bug,
		virtual: r.session.Now().Duration(), wall: wall, lost: st.Lost,
		without: cfg.Without, replay: r.o.replay, explained: r.o.explain, verdict: v, results: r.session.Expectations(),
	}
	ended := st.Puts + st.Appends + st.Gets + st.CompareAndSwaps + st.Expired
	if ended > 0 || len(r.session.Outstanding(nil)) > 0 { // nothing obstructs a run without operations
		rep.obstacle = r.session.Obstacle()
	}
	if v.Progress == check.Unknown && v.Judges(check.Progress) {
		rep.Verdict.Unjudged = []check.Property{check.Progress}
	}
	rep.Verdict.Violations = violationLines(v.Violations)
	for i, covered := range expected(v.Violations, rep.results) {
		rep.Verdict.Violations[i].Expected = covered
	}
	rep.leaveOut(slices.Concat(r.session.Skipped(), r.session.Unfinished()))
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
		if i == 0 && r.o.explain && !r.interrupted && err == nil && !marked(line.Causes, chainLines(other, marks)) {
			causes := line.Causes
			var longer []chainLine
			longer, err = guarded(ctx, func(context.Context) ([]chainLine, error) { return withSuspects(causes, r.code, r.sc, &x), nil })
			if err == nil {
				line.Causes = longer
			}
		}
	}
	return err
}

// shownSteps is the maximum number of steps in NotDone.
const shownSteps = 10

// leaveOut adds the steps that could not be performed to the report.
func (r *report) leaveOut(skipped []cluster.Skipped) {
	for _, sk := range skipped {
		if sk.Random {
			r.FaultsNotDone++
			continue
		}
		if r.NotDoneCount++; r.NotDoneCount <= shownSteps {
			r.NotDone = append(r.NotDone, fmt.Sprintf("%s: %v", sk.Step, sk.Err))
		}
	}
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

// statusOf returns the exit status for a verdict.
func statusOf(v *check.Verdict) int {
	switch {
	case !v.Safety || !v.ExactlyOnce:
		return StatusUnsafe
	case v.Linearizable == check.No:
		return StatusNotLinear
	case v.Progress == check.No:
		return StatusNoProgress
	case v.Linearizable == check.Unknown && v.Judges(check.Linearizability):
		return StatusLinearUnsure
	}
	return StatusOK
}

// print writes the report for people. The failure comes last, where the cursor is.
func (r *report) print(w io.Writer, style postmortem.Style) error {
	var b strings.Builder
	say := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	// row writes a text after a label. Only a terminal wraps it, because scripts read these lines.
	row := func(label, format string, args ...any) {
		if style.Terminal {
			b.WriteString(hanging(label, fmt.Sprintf(format, args...)))
		} else {
			say(label+format, args...)
		}
	}

	row("", "%s and %s, seed %d: %s of virtual time in %s, %.0f times faster than real time",
		count(uint64(r.Servers), "server"), count(uint64(r.Clients), "client"), r.Seed,
		r.virtual, r.wall.Round(time.Millisecond), r.virtual.Seconds()/max(r.wall.Seconds(), 1e-9))
	if r.Interrupted {
		say("interrupted: the results cover only the completed part of the run")
	}
	if len(r.without) > 0 {
		row("rules off: ", "%s", strings.Join(r.without, ", "))
	}
	if r.Bug != "" {
		row("", "a Raft with a bug (%s): one rule is off, and your task is to identify it", r.Bug)
	}
	say("%s, %s (%d lost), %s, %s committed",
		count(r.Events, "event"), count(r.Messages, "message"), r.lost, count(r.Elections, "election"), plain.Plural(r.Committed, "entry", "entries"))
	swaps := ""
	if r.Ops.CompareAndSwap > 0 {
		swaps = fmt.Sprintf(", %d cas", r.Ops.CompareAndSwap)
	}
	row("", "%d put, %d append, %d get%s; %s, %d answered from the session table, %s skipped",
		r.Ops.Put, r.Ops.Append, r.Ops.Get, swaps, plain.Plural(r.Ops.Retries, "retry", "retries"), r.Ops.AnsweredFromSession,
		plain.Plural(r.Ops.DuplicatesSuppressed, "duplicate entry", "duplicate entries"))
	if r.Ops.Expired > 0 {
		say("%s may or may not have happened: their session expired", count(r.Ops.Expired, "operation"))
	}
	if r.Ops.Busy > 0 {
		say("%s of a busy leader", count(r.Ops.Busy, "refusal"))
	}
	for _, step := range r.NotDone {
		say("not done: %s", step)
	}
	if more := r.NotDoneCount - len(r.NotDone); more > 0 {
		say("not done: %s", plain.Plural(uint64(more), "other step", "other steps"))
	}
	if r.FaultsNotDone > 0 {
		say("%s not done: their servers had left, or there was no leader",
			plain.Plural(r.FaultsNotDone, "random fault was", "random faults were"))
	}
	say("")
	v, kept := r.verdict, "kept: no committed entry was lost or differs"
	if v.Judged != nil {
		row("  judged here   ", "%s, and the contract; the other properties are not, yet", check.List(v.Judged))
		kept = "kept, as far as it is judged"
	}
	row("  safety        ", "%s", words(v.Safety, kept, "VIOLATED"))
	if v.Judges(check.ExactlyOnce) {
		row("  exactly once  ", "%s", words(v.ExactlyOnce, "kept: no operation took effect twice", "VIOLATED"))
	}
	if v.Judges(check.Linearizability) {
		row("  linearizable  ", "%s", map[check.Answer]string{
			check.Yes: "yes", check.No: "NO", check.Unknown: "unknown: the search ended at its limits",
		}[v.Linearizable])
	}
	if v.Judges(check.Progress) {
		row("  progress      ", "%s", map[check.Answer]string{
			check.Yes: "yes", check.No: "NO: a connected majority stalled",
			check.Unknown: "not judged: " + cmp.Or(v.Stall, r.obstacle, "no result was due before the run ended"),
		}[v.Progress])
	}
	if r.explained {
		r.tellViolations(say)
	}
	r.tell(say)
	say("")
	say("digest %s", r.Digest)
	failure := ""
	switch n := len(r.Verdict.Violations); {
	case n > 0:
		failure = r.failure().Format(style)
		if n > 1 && !r.explained {
			say("%d violations; the first %s follows, and --explain lists the others", n, words(r.shown() == 0, "one", "unexpected one"))
		}
	case r.status() != StatusOK:
		say("run it again: %s", r.replay)
	}
	_, err := io.WriteString(w, postmortem.Safe(b.String())+failure)
	return err
}

// explainedViolations is the number of violations whose causes the text has. The first ones matter.
const explainedViolations = 5

// tellViolations lists the violations with their chains of causes.
func (r *report) tellViolations(say func(format string, args ...any)) {
	var before violationJSON
	hasMarks := false
	for i, x := range r.Verdict.Violations {
		if i == 0 {
			say("")
		}
		say("%sviolation of %s at %s, in event %d: %s", words(x.Expected, "expected ", ""), x.Property.InSentence(), r.verdict.Violations[i].At, x.Event, x.Text)
		if i >= explainedViolations && i != r.shown() {
			continue
		}
		tellChain(say, x.Causes, before.Causes)
		x.Against.tell(say, x.Causes, before.Against)
		hasMarks = hasMarks || marked(x.Causes) || x.Against != nil && marked(x.Against.Causes)
		before = x
	}
	if hasMarks {
		say(whatMarksSay)
	}
}

func words(ok bool, yes, no string) string {
	if ok {
		return yes
	}
	return no
}

func count(n uint64, what string) string { return plain.Plural(n, what, what+"s") }
