package steptext

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// This file tells an action by the user or the scenario. The narration provides the bold line.

// describeAction returns the card for an action, or for another event that belongs to no server or client.
func describeAction(e *event) Card {
	card := nameOnly(e)
	if story.Commentary(e.Record) {
		card.Reason = commentaryPurpose(e.Payload.(script.Action))
		card.Routine = true
		return card
	}

	var sentences []string
	if i := slices.IndexFunc(e.notes, func(n cluster.Note) bool { return n.Kind == cluster.NoteAction }); i >= 0 {
		n := &e.notes[i]
		card.Verdict = cmp.Or(n.Brief, n.Text) + "."
		if n.Brief != "" {
			sentences = append(sentences, n.Text+".")
		}
	}

	servers, serverMarks := serversAfterAction(e)
	clients, clientMarks := clientsAfterAction(e)
	sentences = append(sentences, servers, clients, e.remarks())
	card.Reason = strings.Join(strings.Fields(strings.Join(sentences, " ")), " ")
	card.Marks = append(serverMarks, clientMarks...)
	card.Routine = e.Kind == netsim.Timer && card.Reason == ""
	return card
}

// commentaryPurpose says why a run has an event for a line that only describes or watches it.
func commentaryPurpose(a script.Action) string {
	switch a.(type) {
	case script.Expect:
		return "raftarium only checks that the run is going as planned."
	case script.When:
		return "raftarium only starts to watch for a later event."
	}
	return "This event only changes the text or the controls on the screen."
}

// serversAfterAction tells what the action made servers do, and marks those servers. With more than two of them, the
// picture says it better.
func serversAfterAction(e *event) (text string, marks []scene.Thing) {
	const maxTold = 2
	var told []string
	for i := range e.view.Servers {
		server := &e.view.Servers[i]
		d := newDifference(e, server)
		l := line{subject: words.Name(server.ID)}
		switch {
		case d.was.up && !server.Up:
			l.state("%s's disk keeps %s", l.subject, persistentNoun(server.ID, server.Saved, server.Durable))
			tellCrashLoss(&l, d)
		case !d.was.up && server.Up:
			state := raft.HardState{Term: server.Raft.Term, Vote: server.Raft.Vote}
			l.does("starts with " + persistentNoun(server.ID, state, server.Raft.Last()))
			l.does(fmt.Sprintf("is a %s, and its commitIndex is %d", server.Raft.Role, server.Raft.Commit))
		case server.Up:
			all := d.effects()
			l.does(all.takeAll()...)
			tellExceptions(&l, d)
			tellOptimism(&l, d)
		}
		if l.isEmpty() {
			continue
		}

		told = append(told, l.String())
		marks = append(marks, scene.ThingServer(server.ID))
		for _, m := range d.sent {
			marks = append(marks, scene.ThingMessage(m.ID))
		}
	}
	if len(told) > maxTold {
		return "", marks
	}
	return strings.Join(told, " "), marks
}

// tellCrashLoss tells what a crashed server loses. It names the entries that were still on their way to the disk.
func tellCrashLoss(l *line, d *difference) {
	first, last := max(d.was.durable, d.now.Durable)+1, d.was.last
	switch {
	case first > last:
		l.state("The rest of its state is lost")
	case first == last && d.was.lastEntry.Index == last:
		l.state("It loses the rest, including %s, which wasn't on its disk yet", entryNoun(d.view, &d.was.lastEntry))
	default:
		l.state("It loses the rest, including %s, which %s on its disk yet", rangeNoun(first, last), words.Either(first == last, "wasn't", "weren't"))
	}
}

// persistentNoun lists a server's persistent state (Figure 2). last is its log's last index.
func persistentNoun(id raft.ID, state raft.HardState, last raft.Index) string {
	nouns := []string{fmt.Sprint("term ", state.Term)}
	if state.Vote != raft.None {
		nouns = append(nouns, voteNoun(id, state.Vote))
	}
	if last == 0 {
		return words.List(append(nouns, "an empty log"))
	}
	return words.List(append(nouns, fmt.Sprint("its log up to entry ", last)))
}

// clientsAfterAction tells and marks the requests that the action made clients send.
func clientsAfterAction(e *event) (text string, marks []scene.Thing) {
	var requests []*cluster.MessageView
	for i := range e.view.Clients {
		requests = append(requests, e.sentBy(script.Endpoint{Client: e.view.Clients[i].ID})...)
	}
	for _, m := range requests {
		marks = append(marks, scene.ThingMessage(m.ID))
	}

	if len(requests) == 0 {
		return "", nil
	}
	if request, ok := requests[0].Payload.(*kv.Request); ok && len(requests) == 1 {
		return fmt.Sprintf("%s sends %s to %s.", words.Client(request.Client), operationNoun(&request.Op), receiversNoun(e.view, requests)), marks
	}
	return fmt.Sprintf("%d requests are on their way to %s.", len(requests), receiversNoun(e.view, requests)), marks
}
