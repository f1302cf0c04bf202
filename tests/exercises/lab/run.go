package lab

import (
	"fmt"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/syllabus"
	"raftarium/tests/internal/driver"
)

// Run is a test in progress, on one seed.
type Run struct {
	*cluster.Session
	Code     cluster.Code // the code under test
	Tap      spy.Tap      // reports the steps of the machines to the test
	exercise *Exercise
	fault    error // the first error of a listener of Tap
	traffic  traffic
	judged   []check.Property
	ledger   ledger
	seen     int // number of violations that were examined
	words    int // number of messages between servers
	view     cluster.View
	marked   bool   // the run only collects prints
	standIn  string // the machine of the student that a failed run lacks, or "": see Test.Machine

	isFurtherSeed bool // the test has passed on another seed

	waitsForProgress bool // see Listed
	progress         progress
	requests         requests
	slowOnly         bool // the checker has reported a stall while the cluster made progress
}

// violation is a violation of a property that the exercise checks.
type violation struct {
	check.Violation
	more  string // further facts about the server
	stall stall  // the diagnosis of a violation of progress
}

// Error returns the violation as a sentence, with the time, the property and the event.
func (v *violation) Error() string {
	return fmt.Sprintf("%s is violated at %v: %s%s", v.Property, v.At.Duration().Round(time.Millisecond), v.Text, v.more)
}

// open creates the run of a test.
func (t *Test) open(e *Exercise, code cluster.Code, seed uint64) (*Run, error) {
	cfg := driver.Config(3, seed)
	if t.Config != nil {
		t.Config(&cfg)
	}
	if code.Judged == nil { // with a list, the cluster omits the check of the last configuration, which must cost no points
		code.Judged = check.Properties()
	}
	r := &Run{Code: code, exercise: e, judged: append(slices.Clone(e.Judged), check.Contract)}
	r.waitsForProgress = e.waitsForProgress
	r.requests = requests{}
	if t.Ledger {
		r.Tap.Server = r.ledger.record
	}
	session, err := r.openTapped(cfg)
	r.Session = session
	return r, err
}

// openTapped returns a new session whose machines report to r.Tap.
func (r *Run) openTapped(cfg script.Config) (*cluster.Session, error) {
	code := r.Tap.Around(r.Code, func(err error) {
		if r.fault == nil {
			r.fault = r.Wrong("%w", err)
		}
	})
	return cluster.Open(code, &script.Scenario{Config: cfg}, r.options())
}

// options returns the options for a session of the run.
func (r *Run) options() cluster.Options {
	return cluster.Options{Trace: -1, Completions: true, VerifyMessages: true, Observe: r.observe}
}

// observe follows the messages.
func (r *Run) observe(rec *netsim.Record) {
	r.requests.record(rec)
	if action, ok := rec.Payload.(script.Action); ok {
		r.progress.act(action)
	}
	if rec.Kind != netsim.Delivery {
		return
	}
	r.traffic.count(rec)
	if betweenServers(rec) {
		r.words++
		r.progress.deliver(rec)
	}
}

// Words returns the number of messages that servers have received from each other.
func (r *Run) Words() int { return r.words }

// checked returns an error for a step that breaks a rule of the test, for the first new violation of a
// property that the exercise checks, or for a flood.
func (r *Run) checked() error {
	if r.fault != nil {
		return r.fault
	}
	r.progress.sample(r.Session)
	list := r.Judge().Violations()
	for ; r.seen < len(list); r.seen++ {
		if err := r.counted(&list[r.seen]); err != nil {
			return err
		}
	}
	return r.traffic.flood
}

// counted returns the error for a violation that costs points, and otherwise nil. The bounds of the
// checker of progress are no rule of the course, so they do not apply to a cluster that is only slow.
func (r *Run) counted(v *check.Violation) error {
	if !r.Counts(v.Property) {
		return nil
	}
	if v.Property != check.Progress {
		return &violation{Violation: *v, more: r.noLeader(v)}
	}
	r.slowOnly = r.slowOnly || r.makesProgress()
	if r.slowOnly {
		return nil
	}
	found := r.diagnose()
	return &violation{Violation: *v, more: found.text, stall: found}
}

// noLeader returns a phrase if the violation is that a server sent messages of a leader without
// being one. Otherwise it returns "".
func (r *Run) noLeader(v *check.Violation) string {
	s := r.Server(v.Server)
	if v.Property != check.ElectionSafety || !s.Up || s.Raft.Role == raft.Leader || !r.sentAppendEntries(v.Event) {
		return ""
	}
	return fmt.Sprintf(". It is a %v, and only a leader sends AppendEntries", s.Raft.Role)
}

// sentAppendEntries reports whether an AppendEntries that was sent during an event is in flight.
func (r *Run) sentAppendEntries(event netsim.EventID) bool {
	return slices.ContainsFunc(r.See().InFlight, func(m cluster.MessageView) bool {
		_, ok := m.Payload.(*raft.AppendEntries)
		return ok && m.Cause == event
	})
}

// Counts reports whether the exercise checks a property.
func (r *Run) Counts(p check.Property) bool { return slices.Contains(r.judged, p) }

// Do performs an action line, formatted as by Sprintf.
func (r *Run) Do(format string, args ...any) error {
	line := fmt.Sprintf(format, args...)
	if _, err := r.Session.Do(line); err != nil {
		return r.Wrong("`%s` cannot be done: %w", line, err)
	}
	return r.checked()
}

// See returns a view of the run. It is valid until the run continues.
func (r *Run) See() *cluster.View {
	r.View(&r.view)
	return &r.view
}

// Server returns the present state of a server. A server that does not exist is returned as a
// crashed one.
func (r *Run) Server(id raft.ID) *cluster.ServerView {
	v := r.See()
	for i := range v.Servers {
		if v.Servers[i].ID == id {
			return &v.Servers[i]
		}
	}
	return &cluster.ServerView{ID: id}
}

// Leader returns the leader with the highest term, or raft.None.
func (r *Run) Leader() raft.ID {
	if l := r.See().Leader(); l != nil {
		return l.ID
	}
	return raft.None
}

// followed returns the leader with the highest term if a majority of the servers are in that term
// and are not candidates.
func (r *Run) followed() raft.ID {
	v := r.See()
	l := v.Leader()
	if l == nil {
		return raft.None
	}
	n := 0
	for i := range v.Servers {
		if s := &v.Servers[i]; s.Up && s.Raft.Term == l.Raft.Term && (s.ID == l.ID || s.Raft.Role == raft.Follower) {
			n++
		}
	}
	if n < raft.Quorum(len(v.Servers)) {
		return raft.None
	}
	return l.ID
}

// Others returns all servers except the given ones, in order.
func (r *Run) Others(but ...raft.ID) []raft.ID {
	var others []raft.ID
	v := r.See()
	for i := range v.Servers {
		if id := v.Servers[i].ID; !slices.Contains(but, id) {
			others = append(others, id)
		}
	}
	return others
}

// Names formats servers for an action: "s1 s2".
func Names(ids ...raft.ID) string {
	s := ""
	for i, id := range ids {
		if i > 0 {
			s += " "
		}
		s += id.String()
	}
	return s
}

// continueIn replaces the session with one that has not begun.
func (r *Run) continueIn(s *cluster.Session) {
	r.Session = s
	r.seen = 0
	r.fault = nil
	r.traffic = traffic{}
	r.progress = progress{}
	r.requests = requests{}
	r.slowOnly = false
}

// driver returns the driver of the present session. The reduction of a failure replaces the session.
func (r *Run) driver() driver.Run { return driver.Run{Session: r.Session, Check: r.checked} }

// End computes the final verdict and returns an error for a violation of a property that the
// exercise checks.
func (r *Run) End() error {
	// Answers about seeded bugs do not depend on the run, for which a handout may have no Raft.
	if r.exercise != nil && syllabus.Named(r.exercise.Name).Kind == syllabus.Bugs {
		return nil
	}
	v := r.Final()
	if err := r.checked(); err != nil {
		return err
	}
	for i := range v.Violations {
		if err := r.counted(&v.Violations[i]); err != nil {
			return err
		}
	}
	return nil
}

// Millis returns a duration of n milliseconds.
func Millis(n int) time.Duration { return time.Duration(n) * time.Millisecond }

// Draw returns a pseudo-random number below n. It depends only on the seed of the run and on what,
// which identifies its purpose.
func (r *Run) Draw(n int, what ...uint64) int {
	u := r.Config().Seed
	for _, w := range what {
		u = netsim.Mix(u, w)
	}
	return int(netsim.Below(netsim.Mix(u, 0x1ab), uint64(n)))
}
