package judge

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

// timedRun writes a tape on which messages take time. S1 leads term 1, and has sent S3 the entries of logUpTo(9).
type timedRun struct {
	*run
	now time.Duration
}

func newTimedRun() *timedRun {
	r := &timedRun{run: newRun()}
	r.change(0, tape.State{Term: 1, Role: tape.Leader, Entries: logUpTo(9)})
	r.change(1, tape.State{Term: 1})
	r.post(0, entriesUpTo(2, 9)) // it confirms the reading of the log
	return r
}

func logUpTo(last int) (log []tape.Entry) {
	for i := range last {
		log = append(log, tape.Entry{Term: 1, Command: fmt.Sprint(i + 1)})
	}
	return log
}

// entriesUpTo returns a request of term 1 with the entries of logUpTo.
func entriesUpTo(to, last int) tape.Message {
	return tape.Message{RPC: tape.AppendEntries, To: to, Request: tape.None, Term: 1, Terms: []int{1, last}, Last: fmt.Sprint(last)}
}

func (r *timedRun) add(e tape.Event) {
	e.At = r.now
	r.events = append(r.events, e)
}

func (r *timedRun) change(server int, s tape.State) {
	r.add(tape.Event{Kind: tape.Change, Server: server, State: &s})
}

// post sends a message, and returns its number.
func (r *timedRun) post(from int, m tape.Message) int {
	m.Fresh = true
	r.add(tape.Event{Kind: tape.Send, Server: from, Message: &m})
	r.messages++
	return r.messages - 1
}

// arrive delivers a message to S2.
func (r *timedRun) arrive(number int) { r.add(tape.Event{Kind: tape.Deliver, Server: 1, N: number}) }

// answer lets S2 reply to S1.
func (r *timedRun) answer(rpc tape.RPC, request int, ok bool) {
	r.post(1, tape.Message{RPC: rpc, Request: request, OK: ok})
}

// evidence returns the text and the lines of the failure. If the judge finds none, the probe reports a lack of progress.
func (r *timedRun) evidence() string {
	r.add(tape.Event{Kind: tape.Found, Server: tape.None, Finding: new(tape.Finding)})
	f := Check(r.events, true, &job.Finding{Rule: job.Progress, Section: "§5.3"}).Failure.Finding
	return f.Text + "\n" + strings.Join(job.Texts(f.Lines), "\n")
}

func TestOrderOfSendingDecidesWhetherARequestWasOvertaken(t *testing.T) {
	for seed := range uint64(200) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 1))
			short := 1 + random.IntN(4)
			long := short + 1 + random.IntN(4)
			delay := time.Microsecond << random.IntN(20)
			shortLeavesFirst := random.IntN(2) == 0
			stalls := random.IntN(2) == 0

			r := newTimedRun()
			r.change(0, tape.State{Term: 1, Role: tape.Leader, Keep: 9, Match: []int{0, 0, 0}})
			var shorter, longer int
			if shortLeavesFirst {
				shorter = r.post(0, entriesUpTo(1, short))
				longer = r.post(0, entriesUpTo(1, long))
			} else {
				longer = r.post(0, entriesUpTo(1, long))
				shorter = r.post(0, entriesUpTo(1, short))
			}
			if stalls {
				r.arrive(shorter)
				r.add(tape.Event{Kind: tape.Stall, Server: 1, Text: "Lock"})
			}

			r.now += delay
			r.arrive(longer)
			r.change(1, tape.State{Term: 1, Entries: logUpTo(long)})
			r.answer(tape.AppendEntries, longer, true)

			r.now += delay
			if stalls {
				r.add(tape.Event{Kind: tape.Stall, Server: 1, Text: "Lock", N: int(r.now.Microseconds())})
			} else {
				r.arrive(shorter)
			}
			r.change(1, tape.State{Term: 1, Keep: short})
			r.change(0, tape.State{Term: 1, Role: tape.Leader, Keep: 9, Match: []int{0, long, 0}})

			want := fmt.Sprintf("A request up to index %d was sent before this one", long)
			switch {
			case shortLeavesFirst && stalls:
				want = fmt.Sprintf("While its handler is still running, a later request up to index %d overtakes it", long)
			case shortLeavesFirst:
				want = fmt.Sprintf("A later request up to index %d has overtaken this one", long)
			}
			what := fmt.Sprintf("evidence for requests up to index %d and %d (the shorter is sent first: %v, its handler stalls: %v)", short, long, shortLeavesFirst, stalls)
			expect.Contains(t, what, r.evidence(), want)
		})
	}
}

func TestAHandlerIsBlamedOnlyIfItAcceptsWithoutAdoptingTheTerm(t *testing.T) {
	const want = "but the handler leaves currentTerm at 1: a.go:7 (Handle)"
	for name, rpc := range map[string]tape.RPC{"RequestVote": tape.RequestVote, "AppendEntries": tape.AppendEntries, "InstallSnapshot": tape.InstallSnapshot} {
		for _, c := range []struct{ adopts, accepts bool }{{false, false}, {false, true}, {true, false}, {true, true}} {
			t.Run(fmt.Sprintf("%s/adopts term=%v,accepts=%v", name, c.adopts, c.accepts), func(t *testing.T) {
				r := newTimedRun()
				request := r.post(2, tape.Message{RPC: rpc, To: 1, Request: tape.None, Term: 2})
				r.add(tape.Event{Kind: tape.Remark, Server: 1, N: int(rpc), Text: job.HandlerRemark + "a.go:7 (Handle)"})
				r.arrive(request)
				if c.adopts {
					r.change(1, tape.State{Term: 2})
				}
				r.post(1, tape.Message{RPC: rpc, To: 2, Request: request, OK: c.accepts})
				if rpc == tape.RequestVote { // without votes on the tape, S1 counts as elected
					r.events[5].Message.RPC = tape.Other
				}

				got := r.evidence()
				if named := strings.Contains(got, want); named != (c.accepts && !c.adopts) {
					t.Errorf("the evidence contains %q: got %v, want %v:\n%s", want, named, !named, got)
				}
			})
		}
	}
}
