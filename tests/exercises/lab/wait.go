package lab

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/tests/internal/driver"
)

// pollInterval is the virtual time between two checks of a condition.
const pollInterval = 2 * time.Millisecond

// soon is the time without progress after which a wait ends. It allows several elections.
const soon = 2 * time.Second

// CatchUp is the time limit for the repair of long logs, and for a wait that progress extends. Figure 2
// allows a leader to go back, or to send, only one entry with each heartbeat.
const CatchUp = time.Minute

// late is the error of a condition that did not become true in time.
type late struct {
	what   string        // the condition, as a sentence
	within time.Duration // the time limit
	pauses time.Duration // the time that long pauses of the clients have added to it
	at     netsim.Time   // the time at which the limit expired
	but    string        // the actual state, "" if there is nothing to report
	more   string        // further information
	stall  stall         // the diagnosis, if more contains one
	// extended means that within counts from the last progress, and not from the start of the wait.
	extended bool
	// again returns the actual state in another run, "" if the condition is true there. It is nil
	// if the condition applies only to this run. See [Run.wantsAlways].
	again func() string
	key   string
}

// Error returns the expected condition, the time and the actual state as a sentence.
func (l *late) Error() string {
	when := fmt.Sprintf("at %v", l.at)
	if l.within > 0 {
		when = fmt.Sprintf("%s, at %v", l.waited(), l.at)
	}
	but := l.but
	if but == "" {
		but = "that is still not so"
	}
	return fmt.Sprintf("%s; %s, %s%s", l.what, when, but, l.more)
}

// waited describes the time that has passed.
func (l *late) waited() string {
	if l.extended {
		return fmt.Sprintf("%v after the last progress", l.within+l.pauses)
	}
	return fmt.Sprintf("%v later", l.within+l.pauses)
}

// brief is Error without the time and the roles of the servers, which a report shows in other places.
func (l *late) brief() string {
	but := cmp.Or(l.but, "that is still not so")
	if l.within == 0 {
		return l.what + "; " + but + l.stall.text
	}
	return fmt.Sprintf("%s; %s, %s%s", l.what, l.waited(), but, l.stall.text)
}

// hinted is an error with a further sentence.
type hinted struct {
	err  error
	hint string
}

func (h *hinted) Error() string { return h.err.Error() + next(h.err.Error(), h.hint) }
func (h *hinted) Unwrap() error { return h.err }

// split returns the error without its hints, and all of them.
func (h *hinted) split() (hints string, err error) {
	inner, ok := h.err.(*hinted)
	if !ok {
		return h.hint, h.err
	}
	hints, err = inner.split()
	return hints + next(hints, h.hint), err
}

// Hint adds a sentence to an error of a condition that did not become true in time. It does not change other
// errors, such as violations, which have their own reasons, or nil.
//
// A good hint states the rule that the test checks, or a fact of the run. A guess about the cause often sends
// the student to code that is right.
func Hint(err error, format string, args ...any) error {
	if _, ok := errors.AsType[*late](err); !ok {
		return err
	}
	return &hinted{err, fmt.Sprintf(format, args...)}
}

// next returns a sentence in the form in which it can follow a text.
func next(text, sentence string) string {
	if sentence == "" {
		return ""
	}
	if strings.HasSuffix(text, "?") || strings.HasSuffix(text, ".") {
		return " " + sentence
	}
	return ". " + sentence
}

// Wrong returns an error that describes a fault at the present time.
func (r *Run) Wrong(format string, args ...any) error {
	return &timedError{at: r.Now().Duration(), err: fmt.Errorf(format, args...), format: format}
}

// timedError is a fault that a test has found at a certain time.
type timedError struct {
	at     time.Duration
	err    error
	format string // of err; it identifies the expectation
}

// Error returns the fault with its time.
func (e *timedError) Error() string {
	return fmt.Sprintf("at %v, %v", e.at.Round(time.Millisecond), e.err)
}

// Unwrap returns the fault.
func (e *timedError) Unwrap() error { return e.err }

// Wait advances the run by d.
func (r *Run) Wait(d time.Duration) error {
	return r.driver().Poll(r.Now().Add(d), floodInterval, driver.Never)
}

// Until advances the run until ok returns true, but at most for d, unless progress extends the wait (see
// [Listed]). what describes the expected state: "a leader should be elected".
func (r *Run) Until(d time.Duration, what string, ok func() bool) error {
	return r.roles(r.Wants(d, what, described(ok)))
}

// described converts a condition to the form of [Run.Wants].
func described(ok func() bool) func() string {
	return func() string {
		if ok() {
			return ""
		}
		return "that is still not so"
	}
}

// roles adds the role, the term and the leader of each server to the error of a condition that did
// not become true in time.
func (r *Run) roles(err error) error {
	l, ok := err.(*late)
	if !ok {
		return err
	}
	for i := range r.See().Servers {
		s := &r.See().Servers[i]
		stands := "is down"
		switch {
		case !s.Up:
		case s.Raft.Role == raft.Leader:
			stands = fmt.Sprintf("leads in term %d", s.Raft.Term)
		case s.Raft.Role == raft.Follower && s.Raft.Leader == raft.None:
			stands = fmt.Sprintf("follows nobody in term %d", s.Raft.Term)
		case s.Raft.Role == raft.Follower:
			stands = fmt.Sprintf("follows %v in term %d", s.Raft.Leader, s.Raft.Term)
		default:
			stands = fmt.Sprintf("is a %v in term %d", s.Raft.Role, s.Raft.Term)
		}
		sep := ", "
		if i == 0 {
			sep = ": "
		}
		l.more += fmt.Sprintf("%s%v %s", sep, s.ID, stands)
	}
	return l
}

// Wants is like Until, but instead describes the actual state. It returns "" if the condition is
// true.
func (r *Run) Wants(d time.Duration, what string, instead func() string) error {
	if r.waitsForProgress {
		d = max(d, soon)
	}
	start := r.Now()
	err := r.within(d, what, instead)
	for {
		l, ok := err.(*late)
		if !ok {
			return err
		}
		if end := r.deadline(start, d); end > r.Now() {
			err = r.within(end.Sub(r.Now()), what, instead)
			continue
		}

		// The wait for a client's last retry does not count, so that the times in reports stay round.
		l.pauses = r.pauseAllowance(d)
		l.within = r.limit(start, d)
		if l.within > d && l.within < CatchUp {
			l.within = d
			l.extended = true
		}
		return l
	}
}

// within is Wants with a limit that no progress extends.
func (r *Run) within(d time.Duration, what string, instead func() string) error {
	var but string
	err := r.driver().Poll(r.Now().Add(d), pollInterval, func() bool { but = instead(); return but == "" })
	if err == nil && but != "" {
		return &late{what: what, within: d, at: r.Now(), but: but}
	}
	return err
}

// wantsAlways is Wants for a condition that every undisturbed run with the same state of the
// network must reach. A smaller run can therefore be tested for it too. key is a key whose value
// determines the condition, or "".
func (r *Run) wantsAlways(d time.Duration, what, key string, instead func() string) error {
	err := r.Wants(d, what, instead)
	// A run that makes progress up to the limit of a wait is too long for a reduction.
	if l, ok := err.(*late); ok && !r.makesProgress() {
		l.again, l.key = instead, key
	}
	return err
}

// Always advances the run by d and checks the condition all the time. It adds the time to the error
// of ok.
func (r *Run) Always(d time.Duration, ok func() error) error {
	var fault error
	err := r.driver().Poll(r.Now().Add(d), pollInterval, func() bool { fault = ok(); return fault != nil })
	if fault != nil {
		return r.Wrong("%w", fault)
	}
	return err
}

// Elected waits for a leader that a majority of the servers follow in its term, and returns it.
func (r *Run) Elected(within time.Duration) (leader raft.ID, err error) {
	err = r.roles(r.wantsAlways(within, "a leader should be elected and followed by a majority", "", func() string {
		if leader = r.followed(); leader != raft.None {
			return ""
		}
		return "that is still not so"
	}))
	if r.Stats().Elections == 0 {
		return leader, Hint(err, "No server ever started an election. A server sets TimerElection at Start, and becomes a candidate when that timer fires")
	}
	if err == nil {
		return leader, nil
	}
	if waits := r.unarmed(); waits != raft.None {
		return leader, Hint(err, "%s", r.noTimer(waits))
	}
	if long := r.alike(); long > 0 {
		err = Hint(err, "All election timers run equally long, for %v: the simulation draws a time between the Min and the Max of a timer, so these are Timing.ElectionMin and Timing.ElectionMax", long)
	}
	return leader, err
}

// alike returns the common duration of all running election timers, or 0 if they differ or if there
// are fewer than two. Random durations are practically never equal.
func (r *Run) alike() time.Duration {
	n, long := 0, time.Duration(0)
	for i := range r.See().Servers {
		e := &r.See().Servers[i].Election
		switch {
		case !e.Running:
		case n > 0 && e.Total != long:
			return 0
		default:
			n, long = n+1, e.Total
		}
	}
	if n < 2 {
		return 0
	}
	return long
}

// unarmed returns a running server that is not a leader and has no running election timer, so that
// it will never start an election. It returns raft.None if there is none.
func (r *Run) unarmed() raft.ID {
	for i := range r.See().Servers {
		if s := &r.See().Servers[i]; s.Up && s.Raft.Role != raft.Leader && !s.Election.Running {
			return s.ID
		}
	}
	return raft.None
}

// noTimer describes the fault of an unarmed server. If disks count, the server may be waiting for a
// Save that it did not request.
func (r *Run) noTimer(id raft.ID) string {
	s := r.Server(id)
	if r.Counts(check.AckDurable) && s.Raft.Term > 0 && s.Raft.LastSave == 0 && s.Writing == 0 {
		return fmt.Sprintf("%v, a %v in term %d, has asked for no Save (its LastSave is 0), and has no election timer that runs. Saved comes only after a Save", id, s.Raft.Role, s.Raft.Term)
	}
	return fmt.Sprintf("%v, a %v, has no election timer that runs: a server sets TimerElection when it starts, becomes a candidate, grants its vote, hears from the leader of its term, or steps down", id, s.Raft.Role)
}

// Another waits for a leader other than before.
func (r *Run) Another(within time.Duration, before raft.ID) (leader raft.ID, err error) {
	err = r.Until(within, fmt.Sprintf("another server than %v should lead", before), func() bool {
		leader = r.Leader()
		return leader != raft.None && leader != before
	})
	return leader, err
}

// Timeout fires the election timers of servers. Servers that are up and are not leaders must have
// one.
func (r *Run) Timeout(ids ...raft.ID) error {
	for _, id := range ids {
		if s := r.Server(id); s.Up && !s.Election.Running {
			return r.Wrong("%s", r.noTimer(id))
		}
	}
	return r.Do("timeout %s", Names(ids...))
}
