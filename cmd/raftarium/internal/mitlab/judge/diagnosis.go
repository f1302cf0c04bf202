package judge

import (
	"cmp"

	"raftarium/netsim/cluster/recording/tape"
)

// diagnosis explains a wrong result.
type diagnosis struct {
	explanation
	rule  string
	text  string // the headline of the failure
	wrong *operation
}

// newDiagnosis returns a diagnosis without evidence, which blames the service for a violation of Linearizability.
// cause is "" if it is unknown.
func newDiagnosis(s *symptom, cause, text string) *diagnosis {
	return &diagnosis{
		explanation: explanation{history: s.history, cause: cause, layer: ServiceLayer},
		rule:        Linearizability,
		text:        text,
		wrong:       s.wrong,
	}
}

// knownMistakes has a function for each known mistake. It returns a diagnosis if its mistake explains the symptom, and
// otherwise nil. Several may fit, so those with the most specific evidence come first.
//
// A suspicious event is no cause by itself, because correct services also have duplicate entries, and reads without
// Start. So most functions also test that their mistake accounts for the result. Such a function replays the log with
// this mistake (replay.go), or asks whether the history would be linearizable without a certain result
// (symptom.linearizableIf). Two rely on the circumstances of the wrong operation alone: explainOldResult, and
// explainFalseSuccess if that operation has no entry of its own.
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

// diagnose explains the wrong result at the position end of the tape. The history must end there.
func diagnose(h *history, end int) *diagnosis {
	d := firstDiagnosis(newSymptom(h, end))
	if h.single {
		d.cause = cmp.Or(singleServerCauses[d.cause], d.cause)
	}
	d.addResult(d.wrong)
	d.addShardMoves(d.wrong)
	d.addRaftIrregularities(d.wrong.answeredTry)
	return d
}

// firstDiagnosis returns that of the first known mistake which explains a symptom, or else one without a cause.
func firstDiagnosis(s *symptom) *diagnosis {
	for _, explain := range knownMistakes {
		if d := explain(s); d != nil {
			return d
		}
	}
	return describeCircumstances(s)
}

// describeCircumstances is the diagnosis of a result without a known cause. It has the writes before that result, the
// writes that the log repeats since then, and the snapshots that its server has restored since then.
func describeCircumstances(s *symptom) *diagnosis {
	d := newDiagnosis(s, "", "No order of the operations explains this result: "+s.wrongResultText())
	var oldest *try // the further evidence begins at the oldest entry of the preceding writes
	for _, op := range s.precedingWrites() {
		d.addOperation(op)
		if tries := op.committedTries(); len(tries) > 0 {
			oldest = tries[0]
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

	t := s.wrong.answeredTry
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

// diagnoseLater looks for the cause of a write's wrong result in the next wrong result on its key. For example, a wrong
// ErrVersion only says that the key has some other version, but the Get that usually follows reveals which one.
// It returns nil if it finds no cause.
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
