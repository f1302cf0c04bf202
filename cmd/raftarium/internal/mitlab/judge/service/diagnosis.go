package service

import (
	"cmp"

	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// diagnosis explains a wrong result.
type diagnosis struct {
	explanation
	rule  string
	text  string // the failure's headline
	wrong *operation
}

// newDiagnosis returns a diagnosis that blames the service for violating Linearizability, with no evidence yet. cause
// is "" if unknown.
func newDiagnosis(s *symptom, cause, text string) *diagnosis {
	return &diagnosis{
		explanation: explanation{history: s.history, cause: cause, layer: judge.ServiceLayer},
		rule:        judge.Linearizability,
		text:        text,
		wrong:       s.wrong,
	}
}

// knownMistakes lists one function per known mistake. Each returns a diagnosis if its mistake explains the symptom, or
// nil. Several may fit, so those with the most specific evidence come first.
//
// A suspicious event isn't enough, because correct services also have duplicate entries and reads that skip Start. Most
// of the functions therefore also verify that their mistake accounts for the result, either by replaying the log with
// the mistake (replay.go) or by asking whether the history would be linearizable without a certain result
// (symptom.linearizableIf). Two rely only on circumstantial evidence: explainOldResult, and explainFalseSuccess when
// the wrong operation has no entry of its own.
var knownMistakes = []func(*symptom) *diagnosis{
	explainInvalidError,     // puts.go
	explainOldResult,        // handlers.go
	explainRepeatedValue,    // duplicates.go
	explainFalseSuccess,     // handlers.go
	explainLocalRead,        // handlers.go
	explainDefiniteError,    // puts.go
	explainRepeatedWrite,    // duplicates.go
	explainChangedVersion,   // puts.go
	explainClerkSuccess,     // puts.go
	explainHiddenWrongGroup, // shards.go
	explainLaterValue,       // duplicates.go
	explainLostInMove,       // shards.go
	explainMissingEffect,    // lostwrites.go
	explainLostState,        // lostwrites.go
	explainIgnoredVersion,   // puts.go
}

// singleServerCauses rewords the causes that mention entries, because the single server has no log.
var singleServerCauses = map[string]string{judge.BothEntries: judge.BothAttempts, judge.NoEntry: judge.NoArrival, judge.NoEffect: judge.LostWrite}

// diagnose explains the wrong result at tape position end. h must end there.
func diagnose(h *history, end int) *diagnosis {
	d := firstDiagnosis(newSymptom(h, end))
	if h.single {
		d.cause = cmp.Or(singleServerCauses[d.cause], d.cause)
	}
	d.addResult(d.wrong)
	d.addShardMoves(d.wrong)
	d.addRaftIrregularities(d.wrong.answeredAttempt)
	return d
}

// firstDiagnosis returns the diagnosis from the first known mistake that explains s, falling back to one without a
// cause.
func firstDiagnosis(s *symptom) *diagnosis {
	for _, explain := range knownMistakes {
		if d := explain(s); d != nil {
			return d
		}
	}
	return describeCircumstances(s)
}

// describeCircumstances is the fallback when the cause is unknown. It lists the writes just before the wrong result
// and, from there on, any duplicate entries and any snapshots that its server restored.
func describeCircumstances(s *symptom) *diagnosis {
	d := newDiagnosis(s, "", "No order of the operations explains this result: "+s.wrongResultText())
	var oldest *attempt // the preceding writes' oldest entry, where the remaining evidence starts
	for _, op := range s.precedingWrites() {
		d.addOperation(op)
		if attempts := op.committedAttempts(); len(attempts) > 0 {
			oldest = attempts[0]
		}
	}

	since := 0
	if oldest != nil {
		since = oldest.order()
	}
	for _, e := range s.executionsBefore(s.wrong) {
		if e.retry && e.order > since {
			d.addOperation(e.op)
		}
	}
	d.addOperation(s.wrong)

	t := s.wrong.answeredAttempt
	if t == nil || t.incarnation == nil {
		return d
	}
	for _, snapshot := range t.incarnation.restores {
		if t.incarnation.order(snapshot.index) >= since {
			d.addSnapshot(t.incarnation, snapshot, oldest.indexIn(t.incarnation))
		}
	}
	if t.start != nil && !t.repliedPromptly() {
		d.addFateOfEntry(t)
	}
	return d
}

// diagnoseLater tries to explain a write's wrong result using the next wrong result on its key. For example, a wrong
// ErrVersion says only that the key has some other version, but the Get that usually follows reveals which. It returns
// nil if it finds no cause.
func diagnoseLater(events []tape.Event, h *history, first *operation) *diagnosis {
	next, _ := firstWrong(h.ignoreResultsFrom(first))
	if next == nil || next == first {
		return nil
	}

	// A diagnosis needs a history that ends at its result. That history has its own copy of each operation.
	shorter := readHistory(events[:next.returnPos+1])
	first = shorter.operationReturningAt(first.returnPos)
	shorter.ignoreResultsFrom(first)
	d := diagnose(shorter, next.returnPos)
	if d.cause == "" {
		return nil
	}
	d.addResult(first)
	return d
}
