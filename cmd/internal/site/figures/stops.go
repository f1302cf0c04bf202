package figures

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/internal/article"
	"raftarium/internal/teach/cases"
	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/picture"
	"raftarium/viz/picture/sheet"
	"raftarium/viz/scene"
)

// stop extends lecture.Stop with the data needed to draw its figure.
type stop struct {
	lecture.Stop
	options    scene.Options
	servers    []raft.ID
	hasClients bool
}

// readStops plays sc and returns its stops as parallel slices: texts for the page, and stops for the figures.
func readStops(ctx context.Context, code cluster.Code, sc *script.Scenario) (texts []article.Stop, stops []stop, err error) {
	var previous shownFigure
	inAnswer := false
	err = sheet.Walk(ctx, code, sc, func(m *sheet.Moment) {
		text := article.Stop{
			Text:      m.Text,
			Direction: picture.Direction(m.Text),
			Choices:   choicesOf(m.Ask),
			Task:      taskOf(m),
			Rewinds:   len(stops) > 0 && m.Future != stops[len(stops)-1].Future,
			Failed:    m.Failed != "",
		}

		if text.Choices != nil || text.Task != nil || text.Rewinds {
			inAnswer = false
		}
		text.Repeats = previous.alsoShows(m) && (inAnswer || !previous.inAnswer)
		if !text.Repeats {
			previous = shownFigure{future: m.Future, at: m.At, state: visibleState(m.View), entry: m.Options.Subject.Index, inAnswer: inAnswer}
		}
		inAnswer = inAnswer || text.Choices != nil

		texts = append(texts, text)
		stops = append(stops, stop{Stop: m.Stop, options: m.Options, servers: m.View.ServerIDs(), hasClients: len(m.View.Clients) > 0})
	})
	if file := scenarios.New(sc.Source.Name, sc.Source.Text); cases.Is(&file) {
		addCaseHeadings(texts)
	}
	return texts, stops, err
}

// addCaseHeadings sets CaseHeading in the stops of a case.
func addCaseHeadings(stops []article.Stop) {
	var outline []cases.Stop
	for _, stop := range stops {
		outline = append(outline, cases.Stop{Choices: len(stop.Choices), Rewinds: stop.Rewinds})
	}
	for i, heading := range cases.Headings(outline) {
		stops[i].CaseHeading = heading
	}
}

func choicesOf(ask *script.Ask) (choices []article.Choice) {
	if ask == nil {
		return nil
	}
	for _, c := range ask.Choices {
		choices = append(choices, article.Choice{Text: script.Caption(c.Text), Reply: script.Caption(c.Reply), Right: c.Right})
	}
	return choices
}

func taskOf(m *sheet.Moment) *article.Task {
	if !m.Task {
		return nil
	}
	if m.Turns == nil {
		return &article.Task{}
	}
	return &article.Task{
		Flaw:     script.Caption(m.Turns.Flaw.Text),
		Rule:     script.Caption(m.Turns.Flaw.Rule),
		Moves:    m.Turns.DescribeMoves(m.View),
		Solution: m.Turns.Solution,
	}
}

// shownFigure summarises an article's most recent figure, to detect repeats.
type shownFigure struct {
	future int
	at     netsim.Time
	state  string     // from visibleState
	entry  raft.Index // the outlined column

	inAnswer bool // collapsed inside a question's answer, so the reader may not have seen it
}

// alsoShows reports whether a figure for m would repeat this one. A note may be about an entry or a message, so it gets
// its own figure if a different entry is outlined or a new message is in flight.
func (f shownFigure) alsoShows(m *sheet.Moment) bool {
	if m.Future != f.future || visibleState(m.View) != f.state {
		return false
	}
	if m.Ask != nil || m.Task {
		return true
	}
	entry := m.Options.Subject.Index
	newOutline := entry != 0 && entry != f.entry
	newMessage := slices.ContainsFunc(m.View.InFlight, func(message cluster.MessageView) bool { return message.Sent > f.at })
	return !newOutline && !newMessage
}

// visibleState returns a fingerprint of what v looks like, ignoring timers and messages.
func visibleState(v *cluster.View) string {
	var b strings.Builder
	fmt.Fprintln(&b, v.Hidden, v.Network.Cuts)
	for i := range v.Servers {
		s := &v.Servers[i]
		r := &s.Raft
		fmt.Fprintln(&b, s.ID, s.Standing, s.Up, s.Paused, s.DiskFull, s.Durable)
		fmt.Fprintln(&b, r.Role, r.Term, r.Vote, r.Votes, r.PreVotes, r.First, r.Last(), r.Commit, r.Applied)
		for _, peer := range r.Peers {
			fmt.Fprintln(&b, peer.Next, peer.Match)
		}
	}
	for i := range v.Clients {
		c := &v.Clients[i]
		fmt.Fprintln(&b, c.Seq, c.Try, c.Completed, c.GaveUp)
	}
	return b.String()
}
