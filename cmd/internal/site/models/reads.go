package models

import (
	"fmt"

	"raftarium/netsim/cluster/history"
)

// reads is the model of chapter 9. C2 changes x from old to new, C3 reads new, and C1 reads old. The reader would win
// with a linearizable history in which C1 asks after C3 has its answer.
var reads = model{draw: drawReads, height: 372, tour: []position{{10, 6}, {17, 15}, {17, 21}, {2, 4}, {8, 15}}}

// The knobs are the times at which the reads begin. The fractions keep each start apart from each end, so the reader
// always sees which comes first.
const (
	newReadKnob, oldReadKnob = 0, 1

	earliestRead, latestRead = 1, 21
	readLength               = 4.5
	writeStart, writeEnd     = 8.25, 18.25
)

const writeY, newReadY, oldReadY, valueY, barHeight = 58, 152, 246, 344, 44

func readTime(start int) span { return span{float64(start), float64(start) + readLength} }

func isLinearizable(newRead, oldRead span) bool {
	const format = "C0 0 0.5 Put(x,old)\nC2 %g %g Put(x,new)\nC3 %g %g Get(x)=new\nC1 %g %g Get(x)=old\n"
	h, err := history.Read(fmt.Sprintf(format, writeStart, writeEnd, newRead.from, newRead.to, oldRead.from, oldRead.to))
	if err != nil {
		panic(err) // only the numbers vary, and a test visits all of them
	}
	return h.Check().Order != nil
}

func drawReads(p *picture, at position) {
	linearizable := isLinearizable(readTime(at[newReadKnob]), readTime(at[oldReadKnob]))

	// From here on, times are places on the axis.
	axis := span{3.2 * p.em, p.width - 0.8*p.em} // the label of a read may be wider than its bar
	unit := axis.length() / (latestRead + readLength - earliestRead)
	place := func(t span) span {
		return span{axis.from + unit*(t.from-earliestRead), axis.from + unit*(t.to-earliestRead)}
	}
	write := place(span{writeStart, writeEnd})
	newRead, oldRead := place(readTime(at[newReadKnob])), place(readTime(at[oldReadKnob]))
	p.won = linearizable && oldRead.from > newRead.to

	newStyle, oldStyle := "violet", "dim"
	var limit point // the end of an operation that another one contradicts
	fact := "x is new by now"
	switch {
	case linearizable:
		p.say("One server could have given these answers. Each operation takes effect at its dot: C1 reads `old`, then `x` changes, and then C3 reads `new`.")
	case newRead.to < write.from:
		newStyle, limit = "bad", point{write.from, writeY}
		fact = "x is still old"
		p.say("You have found an impossible read. C3 gets `new` before C2 has even asked to write it.")
	case oldRead.from > write.to:
		oldStyle, limit = "bad", point{write.to, writeY}
		p.say("You have found a stale read. C1 asks after C2 has heard “done”, so a correct service must not answer `old`.")
	default:
		oldStyle, limit = "bad", point{newRead.to, newReadY}
		p.say("You have found a stale read, although C2 still waits when C1 asks. C3 has already read `new`, so the write has taken effect.")
	}

	p.text("time", "small dim end", point{axis.to, writeY + p.em}, "time →")
	p.text("server", "small dim start", point{0, valueY}, "one\nserver")
	if linearizable {
		drawOrder(p, axis, write, newRead, oldRead)
	} else {
		p.line("limit", "dotted bad", limit, point{limit.x, oldReadY + barHeight - 8})
		p.text("fact", "small bad", point{limit.x, (oldReadY + valueY) / 2}, fact)
		p.box("impossible", "operation bad", axis, around(valueY, barHeight), "no correct service does this")
	}
	drawOperation(p, "C2", "violet", axis, write, writeY, "sets x to new")
	p.text("asks", "small dim", point{write.from, writeY - barHeight + 6}, "asks")
	p.text("done", "small good", point{write.to, writeY - barHeight + 6}, "hears “done”")
	p.line("reply", "thick good", point{write.to, writeY - barHeight/2}, point{write.to, writeY + barHeight/2})

	stops := grid{axis.from + unit*(readLength-1)/2, unit} // the middle of a column is that of a read
	drawRead := func(knob int, client, style, value string, x span, y float64) {
		drawOperation(p, client, style, axis, x, y, "")
		p.text("result"+client, "halo "+style, point{x.middle(), y - barHeight + 3}, "gets "+value)
		p.slider(slider{
			knob: knob, least: earliestRead, most: latestRead, grid: stops, lane: around(y, 2*barHeight), grip: point{x.middle(), y},
			name: "Start of the read of " + client, value: fmt.Sprint("time ", at[knob]),
		})
	}
	drawRead(newReadKnob, "C3", newStyle, "new", newRead, newReadY)
	drawRead(oldReadKnob, "C1", oldStyle, "old", oldRead, oldReadY)
}

func drawOperation(p *picture, client, style string, axis, x span, y float64, label string) {
	p.box(client, "client", span{1, 2.4 * p.em}, around(y, 2*p.em), client)
	p.line("before"+client, "rail", point{axis.from, y}, point{x.from, y})
	p.line("after"+client, "rail", point{axis.to, y}, point{x.to, y})
	p.box("bar"+client, "operation "+style, x, around(y, barHeight), label)
}

// drawOrder gives each operation an instant. Only one order can fit: the old read, the write, the new read. Each dot
// lies in the middle of the room that this order leaves it.
func drawOrder(p *picture, axis, write, newRead, oldRead span) {
	change := span{max(write.from, oldRead.from), min(write.to, newRead.to)}.middle()
	p.box("old", "operation dim", span{axis.from, change}, around(valueY, barHeight), "x is old")
	p.box("new", "operation violet", span{change, axis.to}, around(valueY, barHeight), "x is new")
	for i, dot := range []point{
		{span{oldRead.from, min(change, oldRead.to)}.middle(), oldReadY},
		{change, writeY},
		{span{max(change, newRead.from), newRead.to}.middle(), newReadY},
	} {
		dot.y += barHeight / 2
		p.line(key("drop", i), "dotted dim", dot, point{dot.x, valueY - barHeight/2})
		p.add(key("instant", i), "dot", dot, circle("", 0.3*p.em))
	}
}
