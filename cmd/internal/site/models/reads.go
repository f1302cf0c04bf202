package models

import (
	"fmt"

	"raftarium/cmd/internal/site/models/internal/sim"
)

// reads is the model for chapter 9. The reader drags two reads back and forth in time, relative to a write.
var reads = model{
	view:   simulateAndDraw(sim.Reads, drawReads),
	height: 372,
	tour: []sim.Position{
		sim.ReadsPosition{NewRead: 10, OldRead: 6},
		sim.ReadsPosition{NewRead: 17, OldRead: 15},
		sim.ReadsPosition{NewRead: 17, OldRead: 21},
		sim.ReadsPosition{NewRead: 2, OldRead: 4},
		sim.ReadsPosition{NewRead: 8, OldRead: 15},
	},
}

// The rows' vertical positions, and the bar height.
const (
	writeY    = 58
	newReadY  = 152
	oldReadY  = 246
	valueY    = 344
	barHeight = 44
)

// bar represents a client operation on the time axis.
type bar struct {
	client string
	style  string
	x      span
	y      float64
}

// contradiction explains an impossible read. It's drawn as a line down from the endpoint of another operation, labelled
// with what must be true at that time.
type contradiction struct {
	client string // the client whose read is impossible
	from   point
	fact   string
}

// readsLayout positions the operations on the time axis.
type readsLayout struct {
	axis   span
	starts grid // column n is centred on a read that starts at time n

	write, newRead, oldRead bar
	contradictions          []contradiction // one for each impossible read
}

func layOutReads(o sim.ReadsOutcome, s screen) readsLayout {
	axis := span{3.2 * s.em, s.width - 0.8*s.em} // a read's label may be wider than its bar
	unit := axis.length() / (sim.LatestRead + sim.ReadLength - sim.EarliestRead)
	place := func(op sim.Operation) span {
		return span{axis.from + unit*(op.Start-sim.EarliestRead), axis.from + unit*(op.End-sim.EarliestRead)}
	}
	l := readsLayout{
		axis:    axis,
		starts:  grid{axis.from + unit*(sim.ReadLength-1)/2, unit},
		write:   bar{client: "C2", style: "violet", x: place(o.Write), y: writeY},
		newRead: bar{client: "C3", style: "violet", x: place(o.NewRead), y: newReadY},
		oldRead: bar{client: "C1", style: "dim", x: place(o.OldRead), y: oldReadY},
	}

	refute := func(read *bar, from point, fact string) {
		read.style = "bad"
		l.contradictions = append(l.contradictions, contradiction{client: read.client, from: from, fact: fact})
	}
	if o.NewReadIsEarly() {
		refute(&l.newRead, point{l.write.x.from, writeY}, "x is still old")
	}
	if o.OldReadIsLate() {
		refute(&l.oldRead, point{l.write.x.to, writeY}, "x is new by now")
	}
	if o.ReadsConflict() {
		refute(&l.oldRead, point{l.newRead.x.to, newReadY}, "x is new by now")
	}
	return l
}

func drawReads(o sim.ReadsOutcome, s screen) view {
	p := &picture{screen: s}
	l := layOutReads(o, s)

	p.text("time", "small dim end", point{l.axis.to, writeY + p.em}, "time →")
	p.text("server", "small dim start", point{0, valueY}, "one\nserver")
	if o.Linearizable {
		drawOrder(p, l)
	} else {
		drawContradictions(p, l)
	}
	drawWrite(p, l)
	drawRead(p, l, l.newRead, "new")
	drawRead(p, l, l.oldRead, "old")

	newRead := readSlider(l, l.newRead, 0, o.At.NewRead, func(start int) sim.Position {
		return sim.ReadsPosition{NewRead: start, OldRead: o.At.OldRead}
	})
	oldRead := readSlider(l, l.oldRead, 1, o.At.OldRead, func(start int) sim.Position {
		return sim.ReadsPosition{NewRead: o.At.NewRead, OldRead: start}
	})
	return view{picture: p, caption: readsCaption(o), won: o.Won(), sliders: []slider{newRead, oldRead}}
}

// drawOrder draws each operation's linearization point. The only possible order is old read, write, new read, and each
// dot goes in the middle of the range that this order allows.
func drawOrder(p *picture, l readsLayout) {
	write := l.write.x
	newRead := l.newRead.x
	oldRead := l.oldRead.x
	change := span{max(write.from, oldRead.from), min(write.to, newRead.to)}.middle()
	p.box("old", "operation dim", span{l.axis.from, change}, around(valueY, barHeight), "x is old")
	p.box("new", "operation violet", span{change, l.axis.to}, around(valueY, barHeight), "x is new")

	points := []point{
		{span{oldRead.from, min(change, oldRead.to)}.middle(), oldReadY},
		{change, writeY},
		{span{max(change, newRead.from), newRead.to}.middle(), newReadY},
	}
	for i, at := range points {
		dot := point{at.x, at.y + barHeight/2}
		p.line(key("drop", i), "dotted dim", dot, point{dot.x, valueY - barHeight/2})
		p.add(key("instant", i), "dot", dot, circle("", 0.3*p.em))
	}
}

func drawContradictions(p *picture, l readsLayout) {
	for _, c := range l.contradictions {
		p.line("limit"+c.client, "dotted bad", c.from, point{c.from.x, oldReadY + barHeight - 8})
		p.text("fact"+c.client, "small bad", point{c.from.x, (oldReadY + valueY) / 2}, c.fact)
	}
	p.box("impossible", "operation bad", l.axis, around(valueY, barHeight), "no correct service does this")
}

func drawBar(p *picture, axis span, b bar, text string) {
	p.box(b.client, "client", span{1, 2.4 * p.em}, around(b.y, 2*p.em), b.client)
	p.line("before"+b.client, "rail", point{axis.from, b.y}, point{b.x.from, b.y})
	p.line("after"+b.client, "rail", point{axis.to, b.y}, point{b.x.to, b.y})
	p.box("bar"+b.client, "operation "+b.style, b.x, around(b.y, barHeight), text)
}

func drawWrite(p *picture, l readsLayout) {
	const labelY = writeY - barHeight + 6
	x := l.write.x
	drawBar(p, l.axis, l.write, "sets x to new")
	p.text("asks", "small dim", point{x.from, labelY}, "asks")
	p.text("done", "small good", point{x.to, labelY}, "hears “done”")
	p.line("reply", "thick good", point{x.to, writeY - barHeight/2}, point{x.to, writeY + barHeight/2})
}

func drawRead(p *picture, l readsLayout, read bar, value string) {
	drawBar(p, l.axis, read, "")
	p.text("result"+read.client, "halo "+read.style, point{read.x.middle(), read.y - barHeight + 3}, "gets "+value)
}

func readSlider(l readsLayout, read bar, id, start int, to func(start int) sim.Position) slider {
	return slider{
		id:        id,
		value:     start,
		minValue:  sim.EarliestRead,
		maxValue:  sim.LatestRead,
		to:        to,
		grid:      l.starts,
		lane:      around(read.y, 2*barHeight),
		grip:      point{read.x.middle(), read.y},
		name:      "Start of " + read.client + "'s read",
		valueText: fmt.Sprint("time ", start),
	}
}

func readsCaption(o sim.ReadsOutcome) string {
	switch {
	case o.Linearizable:
		return "One server could have given these answers. " +
			"Each operation takes effect at its dot: C1 reads `old`, then `x` changes, and then C3 reads `new`."
	case o.NewReadIsEarly() && o.OldReadIsLate():
		return "Both reads are impossible. C3 gets `new` before C2 has asked to write it, and C1 gets `old` after C2 has heard “done”."
	case o.NewReadIsEarly():
		return "You have found an impossible read. C3 gets `new` before C2 has even asked to write it."
	case o.OldReadIsLate():
		return "You have found a stale read. C1 asks after C2 has heard “done”, so a correct service must not answer `old`."
	}
	return "You have found a stale read, even though C2 is still waiting when C1 asks. C3 has already read `new`, so the write has taken effect."
}
