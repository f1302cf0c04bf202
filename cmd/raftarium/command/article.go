//go:build !js && !headless

package command

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/picture"
	"raftarium/viz/picture/sheet"
	"raftarium/viz/ui"
)

// drawArticle plays a lesson, and returns its stops for a page of the manual.
func drawArticle(ctx context.Context, d cli.Drawing) ([]article.Stop, error) {
	var stops []article.Stop
	var previous drawn
	err := sheet.Walk(ctx, d.Code, d.Scenario, func(m *sheet.Moment) {
		stop := article.Stop{
			Text:      m.Text,
			Direction: picture.Direction(m.Text),
			Choices:   choicesOf(m.Ask),
			Task:      taskOf(m),
			Rewinds:   len(stops) > 0 && m.Future != previous.future,
			Failed:    m.Failed != "",
		}
		if !previous.alsoShows(m) {
			stop.Figure = drawFigure(m)
			previous = drawn{future: m.Future, at: m.At, state: visibleState(m.View), entry: m.Options.Subject.Index}
		}
		stops = append(stops, stop)
	})
	return stops, err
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

// drawn describes the latest picture of an article.
type drawn struct {
	future int
	at     netsim.Time
	state  string     // a result of visibleState
	entry  raft.Index // the column that has a frame
}

// alsoShows reports whether a picture of the moment would repeat this one. A note may be about an
// entry or a message, so it gets its own picture if that has a new frame or a new message.
func (d drawn) alsoShows(m *sheet.Moment) bool {
	if m.Future != d.future || visibleState(m.View) != d.state {
		return false
	}
	if m.Ask != nil || m.Task {
		return true
	}
	entry := m.Options.Subject.Index
	newFrame := entry != 0 && entry != d.entry
	newMessage := slices.ContainsFunc(m.View.InFlight, func(message cluster.MessageView) bool { return message.Sent > d.at })
	return !newFrame && !newMessage
}

// visibleState returns a text that differs for two views if their pictures differ in more than timers
// and messages.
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

// drawFigure draws a moment at the sizes at which the page shows it, so that its text is not scaled down.
func drawFigure(m *sheet.Moment) *article.Figure {
	servers := len(m.View.Servers)
	logs := 30 + 34*servers
	if m.View.Hidden.Has(script.PartLogs) {
		logs = 0
	}

	m.Options.Lesson = true
	wide := drawImage(m, 770, max(320, logs+190))
	m.Options.Narrow = true
	narrow := drawImage(m, 356, 320+logs)
	return &article.Figure{Description: m.Description(), Wide: wide, Narrow: narrow}
}

func drawImage(m *sheet.Moment, width, height int) article.Image {
	const fontSize = 12
	svg := func(theme ui.Theme) string {
		return m.Draw(theme, float32(width), float32(height), fontSize).Inline(`aria-hidden="true"`)
	}
	return article.Image{Light: svg(ui.Light), Dark: svg(ui.Dark)}
}
