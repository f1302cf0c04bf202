package sim

import (
	"fmt"

	"raftarium/internal/teach/history"
)

// Operation times in [Reads]. The fractions ensure that a start never coincides with an end, so their order is always
// visible.
const (
	EarliestRead = 1  // earliest start of a read
	LatestRead   = 21 // latest start of a read
	ReadLength   = 4.5
	WriteStart   = 8.25
	WriteEnd     = 18.25
)

// ReadsPosition is a position in the linearizability model.
type ReadsPosition struct {
	NewRead int // the start of C3's read, which returns the new value
	OldRead int // the start of C1's read, which returns the old value
}

// Knobs implements [Position].
func (at ReadsPosition) Knobs() []int { return []int{at.NewRead, at.OldRead} }

// Operation is the interval between a request and its reply.
type Operation struct{ Start, End float64 }

// Precedes reports whether op ends before other starts.
func (op Operation) Precedes(other Operation) bool { return op.End < other.Start }

// ReadsOutcome is the result of [Reads].
type ReadsOutcome struct {
	At                      ReadsPosition
	Write, NewRead, OldRead Operation
	Linearizable            bool
}

// NewReadIsEarly reports whether C3's read of the new value ends before the write starts.
func (o ReadsOutcome) NewReadIsEarly() bool { return o.NewRead.Precedes(o.Write) }

// OldReadIsLate reports whether C1's read of the old value starts after the write ends.
func (o ReadsOutcome) OldReadIsLate() bool { return o.Write.Precedes(o.OldRead) }

// ReadsConflict reports whether the reads are possible individually, but not together.
func (o ReadsOutcome) ReadsConflict() bool {
	return !o.Linearizable && !o.NewReadIsEarly() && !o.OldReadIsLate()
}

// Won reports whether the checker allows a read of the old value after a read of the new one.
func (o ReadsOutcome) Won() bool { return o.Linearizable && o.NewRead.Precedes(o.OldRead) }

// Reads checks a history in which C2 changes x from old to new, C3 reads new, and C1 reads old.
func Reads(at ReadsPosition) ReadsOutcome {
	write := Operation{Start: WriteStart, End: WriteEnd}
	newRead := readAt(at.NewRead)
	oldRead := readAt(at.OldRead)

	text := "C0 0 0.5 Put(x,old)\n" +
		fmt.Sprintf("C2 %g %g Put(x,new)\n", write.Start, write.End) +
		fmt.Sprintf("C3 %g %g Get(x)=new\n", newRead.Start, newRead.End) +
		fmt.Sprintf("C1 %g %g Get(x)=old\n", oldRead.Start, oldRead.End)
	h, err := history.Read(text)
	if err != nil {
		panic(err) // only the numbers vary, and a test visits all of them
	}

	return ReadsOutcome{At: at, Write: write, NewRead: newRead, OldRead: oldRead, Linearizable: h.Check().Order != nil}
}

func readAt(start int) Operation {
	return Operation{Start: float64(start), End: float64(start) + ReadLength}
}
