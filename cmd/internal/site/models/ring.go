package models

import (
	"fmt"
	"math"
)

// This file draws the service of the introduction: S1 at the top, S2 and S3 below it, and the client in the corner.

func ringRadius(s screen) float64 { return 2.1 * s.em }

func ringPlace(s screen, id int) point {
	const topY, bottomY = 52, 212
	middle, spread := s.width/2, s.width/5+2*s.em
	return []point{{middle, topY}, {middle - spread, bottomY}, {middle + spread, bottomY}}[id-1]
}

func (s service) drawMessages(p *picture) {
	sender := max(s.at[leaderKnob], s.at[candidateKnob])
	for id := 1; id <= 3; id++ {
		style, label := "flowing accent", "heartbeat"
		if s.at[candidateKnob] != 0 {
			label = "vote for me?"
		} else if s.at[wordsKnob(id)] < s.confirmed {
			label = "missing words"
		}
		if s.at[runsKnob(id)] == 0 {
			style, label = "flowing dim", "no answer"
		}
		if sender != 0 && sender != id {
			from, to := ringPlace(p.screen, sender), ringPlace(p.screen, id)
			p.arrow(key("message", sender, id), style, from, to, ringRadius(p.screen)+p.em/2)
			p.text(key("label", sender, id), "small halo "+style, point{(from.x + to.x) / 2, (from.y + to.y) / 2}, label)
		}
	}
}

func (s service) drawServer(p *picture, id int) {
	const wordHeight, lineHeight = 36, 36
	centre, radius := ringPlace(p.screen, id), ringRadius(p.screen)
	role, action := s.role(id), "Crash "
	if s.at[runsKnob(id)] == 0 {
		role, action = crashed, "Restart "
	} else if id == s.at[candidateKnob] {
		role = "candidate" // the votes are still on their way
	}
	p.server(id, role, 1, centre, radius)
	p.button(key("power", id), "power", centre, circle("aura", radius+p.em/2), action+serverName(id), toggled(s.at, id))

	style, label := role, role
	if role == "follower" {
		drawTimer(p, id)
		if candidate := s.at[candidateKnob]; candidate != 0 && s.votes(candidate, id) == 1 {
			style, label = "good", "votes for "+serverName(candidate)
		} else if candidate != 0 {
			style, label = "warning", "refuses "+serverName(candidate)
		}
	}

	// The role and the log stand below a server, but beside S1, where no message crosses them.
	count, step := s.at[wordsKnob(id)], 2.6*p.em+p.width/40
	g := grid{centre.x - step*float64(count)/2, step}
	place := point{centre.x, centre.y + radius + lineHeight/2 + 4}
	if id == 1 {
		g.left = centre.x + radius + 0.9*p.em
		place = point{g.left + 2, centre.y - lineHeight/2 - 6}
		style += " start"
	}
	p.text(key("role", id), style, place, label)
	for i, word := range savedWords[:count] {
		p.box(key("word", id, i), "cell word term1 "+role, g.column(i+1).grown(-2), around(place.y+lineHeight, wordHeight), word)
	}
}

// drawTimer draws the election timer of a follower, which model.css moves. The timer of the next candidate runs out.
func drawTimer(p *picture, id int) {
	style := "running"
	if p.at[leaderKnob] != 0 {
		style = "refreshed"
	} else if p.then != nil && p.then[candidateKnob] == id {
		style = "expiring"
	}
	// A circle with the length 100 is scaled to the disc, so that the style sheet can measure the arc in percent.
	const unitRadius = 100 / (2 * math.Pi)
	arc := circle("track", unitRadius) + circle("arc", unitRadius)
	scaled := fmt.Sprintf(`<g transform="rotate(-90) scale(%.2f)">%s</g>`, ringRadius(p.screen)/unitRadius, arc)
	p.add(key("timer", id), "timer term1 "+style, ringPlace(p.screen, id), scaled)
}

// drawClient draws C1 with the word that it reads, which is "" while it waits, and the button that saves the next one.
func (s service) drawClient(p *picture, word string) {
	const nameY, answerY, bottom = 21, 45, 66
	x := around(ringPlace(p.screen, 2).x-p.width/20, 8.4*p.em)
	style, answer := "good", "reads "+word
	if word == "" {
		style, answer = "warning", "waits"
	}
	p.box("client", "client", x, span{2, bottom}, "")
	p.text("name", "small dim", point{x.middle(), nameY}, "client C1")
	p.text("answer", style, point{x.middle(), answerY}, answer)

	label, after := "All saved", s.at
	if s.confirmed < len(savedWords) {
		next := savedWords[s.confirmed]
		label = "Save “" + next + "”"
		if word != "" {
			after, _ = playService(s.at).request(next)
		}
	}
	p.button("save", "action", point{x.middle(), bottom + 6 + fingerSize/2}, rectangle(x.length(), fingerSize)+words(label), label, after)
}
