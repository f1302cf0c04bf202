package check

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

// firstViolation runs the faulty part of a case and returns the first violation that the
// judge reports.
func firstViolation(t *testing.T, name string) Violation {
	t.Helper()
	at := slices.IndexFunc(cases, func(c violationCase) bool { return c.name == name })
	if at < 0 {
		t.Fatalf("no case is named %q", name)
	}
	p := led()
	cases[at].broken(p)
	list := p.j.Final().Violations
	if len(list) == 0 {
		t.Fatalf("the judge found no violation in the case %q; it must report %q", name, cases[at].want)
	}
	return list[0]
}

// A violation states which earlier event contradicts it, and when that happened.
func TestViolationNamesTheContradictedEvent(t *testing.T) {
	for name, want := range map[string]string{
		"two leaders of a term according to their messages": "S1 began to lead term 1",
		"two leaders of a term according to their status":   "S1 began to lead term 3",
		"two votes in a term, before and after a crash":     "S3 voted for S1 in term 5",
		"logs that differ below an equal entry":             "S3 was the first to have an entry of term 2 at index 3",
		"one entry with two contents":                       "S2 was the first to have an entry of term 1 at index 2",
		"a leader without a committed entry":                "S1 was the first to apply the entry at index 2, of term 1",
		"an entry committed without the leader":             "S3 began to lead term 2",
		"different entries applied":                         "S1 was the first to apply the entry at index 2, of term 1",
		"a committed entry overwritten":                     "S1 was the first to apply the entry at index 1, of term 1",
		"a committed entry left on a minority":              "S1 was the first to apply the entry at index 2, of term 1",
		"an operation performed twice":                      `S1 was the first to apply the entry at index 2, which holds C1's append "x" "a"`,
		"an operation performed under two sequence numbers": `S1 was the first to apply the entry at index 2, which holds C1's append "x" "a"`,
		"operations performed out of order":                 `S1 was the first to apply the entry at index 3, which holds C1's append "x" "b"`,
		"a stale read":                                      `C1's put "x" "new" had returned before that operation began`,
	} {
		t.Run(name, func(t *testing.T) {
			v := firstViolation(t, name)
			if !strings.Contains(v.Against.Text, want) {
				t.Errorf("the violation %q cites the earlier event %q, want %q in it", v.Text, v.Against.Text, want)
			}
			a := v.Against
			if a.Event == 0 || a.Event > v.Event {
				t.Errorf("the violation cites event %d, want one from 1 up to its own event %d", a.Event, v.Event)
			}
			if a.At == 0 || a.At > v.At {
				t.Errorf("the violation cites the time %v, want one after 0 and up to its own time %v", a.At, v.At)
			}
		})
	}
}

// A fault of a single server contradicts no earlier event.
func TestSingleServerViolationCitesNoEarlierEvent(t *testing.T) {
	for _, name := range []string{"a vote that is not durable", "the commit index goes back", "a leader rewrites its log"} {
		t.Run(name, func(t *testing.T) {
			if v := firstViolation(t, name); v.Against != (Against{}) {
				t.Errorf("%q cites %+v, want no earlier event", v.Text, v.Against)
			}
		})
	}
}

// A clone keeps the earlier events of its original. Later events of the clone do not
// affect the original.
func TestClonedJudgeCitesEventsFromBeforeTheClone(t *testing.T) {
	p := led()
	c := p.j.Clone()
	c.At(p.now+5, p.event+5)
	c.findings.fail(Contract, 1, "of the clone alone").cite(c.now, "the same")
	p.send(2, 3, &raft.AppendEntries{Term: 1})
	c.At(p.now+9, p.event+9)
	c.Sent(2, 3, &raft.AppendEntries{Term: 1})
	if v := p.j.Violations(); expect.Len(t, "the original's violations after a second leader in term 1", v, 1) {
		expect.Equal(t, "the event that the original cites", v[0].Against.Text, "S1 began to lead term 1")
	}
	if v := c.Violations(); expect.Len(t, "the clone's violations (a planted one and the second leader)", v, 2) {
		expect.Equal(t, "the event that the clone cites", v[1].Against.Text, "S1 began to lead term 1")
	}
}

// A wrong result must lack the cited operation's value. The two must also conflict without the other Gets, and even if
// each other Append may happen late or never.
func TestAWrongResultCitesOnlyAnOperationThatConflictsWithIt(t *testing.T) {
	citations := map[kv.Kind]int{}
	for seed := range uint64(2000) {
		j := guesses(rand.New(rand.NewPCG(seed, 3)))
		violations := j.Final().Violations
		at := slices.IndexFunc(violations, func(v Violation) bool { return v.Property == Linearizability })
		if at < 0 || violations[at].Against.Event == 0 {
			continue
		}
		v := violations[at]

		var read, cited *historyOp
		var relaxed []*historyOp
		for _, op := range firstKeyOps(j) {
			r := *op
			switch {
			case r.event == v.Event:
				read = &r
			case r.event == v.Against.Event:
				cited = &r
			case r.kind != kv.Put:
				r.ret = noReturn
			}
			relaxed = append(relaxed, &r)
		}
		if read == nil || cited == nil {
			t.Fatalf("seed %d: %q cites %q, want both to be operations in the key's history", seed, v.Text, v.Against.Text)
		}
		citations[cited.kind]++

		result := string(read.tail[:read.tailLen])
		seen := map[kv.Kind]bool{
			kv.Append: strings.Contains(result, cited.value),
			kv.Put:    strings.HasPrefix(result, cited.value),
			kv.Get:    beginsWith(result, cited.resultDigest),
		}
		if seen[cited.kind] {
			t.Fatalf("seed %d: %q cites %q, want an operation that the result lacks", seed, v.Text, v.Against.Text)
		}
		if got, _ := linearize(relaxed, finalSteps, nil); got != porcupine.Illegal {
			t.Fatalf("seed %d: %q cites %q, but Porcupine's verdict on the two is %s, want Illegal", seed, v.Text, v.Against.Text, got)
		}
	}
	if len(citations) != 3 {
		t.Errorf("the counts of cited operations by kind are %v, want some of Gets, Puts and Appends", citations)
	}
}
