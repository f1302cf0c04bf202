package models

import (
	"fmt"
	"math"

	"raftarium/cmd/internal/site/models/internal/sim"
	"raftarium/raft"
)

// crashes is the model for the introduction. The reader crashes and restarts three servers, and has C1 save words. S1
// is drawn at the top, with S2 and S3 below and the client in the corner.
var crashes = model{
	view:   simulateAndDraw(sim.Crashes, drawCrashes),
	height: 336,
	tour: []sim.Position{
		sim.CrashesPosition{Words: [3]int{1, 1, 1}, Leader: 1},
		// S3 crashes, and misses a word. Then S1 crashes too.
		sim.CrashesPosition{Down: [3]bool{false, false, true}, Words: [3]int{2, 2, 1}, Leader: 1},
		sim.CrashesPosition{Down: [3]bool{true, false, true}, Words: [3]int{2, 2, 1}, Candidate: 2},
		// S3 is back, but only S2 can win.
		sim.CrashesPosition{Down: [3]bool{true, false, false}, Words: [3]int{2, 2, 1}, Candidate: 3},
		sim.CrashesPosition{Down: [3]bool{true, false, false}, Words: [3]int{2, 2, 1}, Candidate: 2},
		sim.CrashesPosition{Down: [3]bool{true, false, false}, Words: [3]int{2, 2, 2}, Leader: 2},
	},
}

func drawCrashes(o sim.CrashesOutcome, s screen) view {
	p := &picture{screen: s}
	v := view{picture: p, caption: crashesCaption(o), won: o.Won()}
	if o.Next != o.At {
		v.then = o.Next
	}

	drawRingMessages(p, o)
	for _, server := range o.Servers {
		drawRingServer(p, o, server)
		v.buttons = append(v.buttons, powerButton(o.At, server, s))
	}
	drawClient(p, o.Answer)
	v.buttons = append(v.buttons, saveButton(o, s))
	return v
}

func ringRadius(s screen) float64 { return 2.1 * s.em }

func serverCentre(s screen, id int) point {
	const topY, bottomY = 52, 212
	middle := s.width / 2
	spread := s.width/5 + 2*s.em
	places := []point{{middle, topY}, {middle - spread, bottomY}, {middle + spread, bottomY}}
	return places[id-1]
}

// drawRingMessages draws the messages that the leader or candidate is sending.
func drawRingMessages(p *picture, o sim.CrashesOutcome) {
	sender := max(o.At.Leader, o.At.Candidate)
	if sender == 0 {
		return
	}

	from := serverCentre(p.screen, sender)
	for _, receiver := range o.Servers {
		if receiver.ID == sender {
			continue
		}
		to := serverCentre(p.screen, receiver.ID)
		message := messageLabel(o.At, receiver)
		p.arrow(key("message", sender, receiver.ID), message.style, from, to, ringRadius(p.screen)+p.em/2)
		p.text(key("label", sender, receiver.ID), "small halo "+message.style, midpoint(from, to), message.text)
	}
}

func messageLabel(at sim.CrashesPosition, receiver sim.Server) label {
	switch {
	case receiver.Crashed:
		return label{"flowing dim", "no answer"}
	case at.Candidate != 0:
		return label{"flowing accent", "vote for me?"}
	case len(at.WordsOf(receiver.ID)) < at.Confirmed():
		return label{"flowing accent", "missing words"}
	}
	return label{"flowing accent", "heartbeat"}
}

func isRunningFollower(s sim.Server) bool { return s.Role == raft.Follower && !s.Crashed }

// drawRingServer draws a server with its timer, role and saved words.
func drawRingServer(p *picture, o sim.CrashesOutcome, s sim.Server) {
	const wordHeight, lineHeight = 36, 36
	centre := serverCentre(p.screen, s.ID)
	radius := ringRadius(p.screen)

	s.Term = 1 // the introduction doesn't cover terms, so use one colour
	drawServer(p, s, centre, radius)
	if isRunningFollower(s) {
		drawTimer(p, o, s.ID)
	}

	// The role and words go below the server, except for S1's, which go beside it to stay clear of the messages.
	stored := o.At.WordsOf(s.ID)
	step := 2.6*p.em + p.width/40
	cells := grid{centre.x - step*float64(len(stored))/2, step}
	role := roleLabel(o.At, s)
	rolePlace := point{centre.x, centre.y + radius + lineHeight/2 + 4}
	if s.ID == 1 {
		cells.left = centre.x + radius + 0.9*p.em
		rolePlace = point{cells.left + 2, centre.y - lineHeight/2 - 6}
		role.style += " start"
	}

	p.text(key("role", s.ID), role.style, rolePlace, role.text)
	y := around(rolePlace.y+lineHeight, wordHeight)
	for i, word := range stored {
		p.box(key("word", s.ID, i), "cell word term1 "+roleName(s), cells.column(i+1).grown(-2), y, word)
	}
}

// roleLabel shows a server's role or, during an election, its vote.
func roleLabel(at sim.CrashesPosition, s sim.Server) label {
	switch {
	case at.Candidate == 0 || !isRunningFollower(s):
		return label{roleName(s), roleName(s)}
	case s.VotesFor(at.Candidate):
		return label{"good", "votes for " + serverName(at.Candidate)}
	}
	return label{"warning", "refuses " + serverName(at.Candidate)}
}

// drawTimer draws a follower's election timer, which model.css animates. Only the next candidate's timer runs out.
func drawTimer(p *picture, o sim.CrashesOutcome, id int) {
	style := "running"
	if o.At.Leader != 0 {
		style = "refreshed"
	} else if o.Next.Candidate == id {
		style = "expiring"
	}

	// Scale up a circle with a circumference of 100, so that the style sheet can give the arc's length in percent.
	const unitRadius = 100 / (2 * math.Pi)
	arc := circle("track", unitRadius) + circle("arc", unitRadius)
	scaled := fmt.Sprintf(`<g transform="rotate(-90) scale(%.2f)">%s</g>`, ringRadius(p.screen)/unitRadius, arc)
	p.add(key("timer", id), "timer term1 "+style, serverCentre(p.screen, id), scaled)
}

// powerButton returns the button on a server's disc, which crashes or restarts it.
func powerButton(at sim.CrashesPosition, server sim.Server, s screen) button {
	action := "Crash "
	if server.Crashed {
		action = "Restart "
	}
	return button{
		key:    key("power", server.ID),
		style:  "power",
		place:  serverCentre(s, server.ID),
		shapes: circle("aura", ringRadius(s)+s.em/2),
		name:   action + serverName(server.ID),
		to:     at.Toggled(server.ID),
	}
}

// clientBox returns the bounds of C1's box.
func clientBox(s screen) (x, y span) {
	return around(serverCentre(s, 2).x-s.width/20, 8.4*s.em), span{2, 66}
}

// drawClient draws C1 with the word that it has read. An empty word means that it's still waiting.
func drawClient(p *picture, word string) {
	const nameY, answerY = 21, 45
	answer := label{"good", "reads " + word}
	if word == "" {
		answer = label{"warning", "waits"}
	}

	x, y := clientBox(p.screen)
	p.box("client", "client", x, y, "")
	p.text("name", "small dim", point{x.middle(), nameY}, "client C1")
	p.text("answer", answer.style, point{x.middle(), answerY}, answer.text)
}

// saveButton returns the button below C1, which saves the next word.
func saveButton(o sim.CrashesOutcome, s screen) button {
	name := "All saved"
	if saved := o.At.Confirmed(); saved < len(sim.SavedWords) {
		name = "Save “" + sim.SavedWords[saved] + "”"
	}

	x, y := clientBox(s)
	return button{
		key:    "save",
		style:  "action",
		place:  point{x.middle(), y.to + 6 + minTouchSize/2},
		shapes: rectangle(x.length(), minTouchSize) + textShape(name),
		name:   name,
		to:     o.AfterSave,
	}
}

func crashesCaption(o sim.CrashesOutcome) string {
	leader := o.At.Leader
	candidate := o.At.Candidate

	switch o.State {
	case sim.CatchingUp:
		return fmt.Sprintf("The leader, S%d, finds a log that is behind and sends the missing words.", leader)
	case sim.LeaderAlone:
		return fmt.Sprintf("S%d is alone, and one of three isn't a majority. So C1 waits until you restart a second server.", leader)
	case sim.AllDown:
		return "All three servers are down, but their words are on their disks. Restart any of them."
	case sim.AwaitingTimer:
		return "No heartbeats arrive from a leader, so the timers run down."
	case sim.CandidateWins:
		return fmt.Sprintf("S%d has timed out. It asks for votes, and gets a majority.", candidate)
	case sim.CandidateAlone:
		return fmt.Sprintf("S%d asks for votes, but nobody answers, and its own vote isn't a majority. "+
			"So C1 waits until you restart a second server.", candidate)
	case sim.CandidateLoses:
		return fmt.Sprintf("S%d asks for votes, but it can't win, because it missed the confirmed word `%s`.",
			candidate, o.At.LatestWord())
	}

	if len(o.At.Running()) == len(o.Servers) {
		return fmt.Sprintf("Three servers keep a word for the client C1. Their leader, S%d, answers with the latest one, `%s`.",
			leader, o.Answer)
	}
	return fmt.Sprintf("One server is down, but two of three are enough. C1 gets its latest word, `%s`, from the leader, S%d.",
		o.Answer, leader)
}
