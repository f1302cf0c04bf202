package shell

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/internal/panel/charts"
	"raftarium/viz/internal/player/explanationjob"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/scene"
)

// showExplanation opens an explanation. The zero value closes it.
type showExplanation struct{ about story.Subject }

func (i showExplanation) apply(m *model) {
	if i.about.Client == cluster.GivenClient { // it sends no requests, and numbers its commands by index
		index := raft.Index(i.about.Seq)
		i.about = story.Subject{Index: index, Term: m.view.Ledger.CommittedTerm(index)}
	}
	m.explanation.Show(i.about)
	if !m.explanation.IsOpen() {
		return
	}
	m.player.Alarm = false
	if m.drawer == drawerMore {
		m.drawer = noDrawer
	}
}

// followCell opens the explanation of a log cell. Time does not move. Beside an open answer, it asks about
// the cell instead. So it does in a presentation of given logs, which has no room for an explanation.
type followCell struct{ cell scene.Thing }

func (i followCell) apply(m *model) {
	if m.showsOutlook() {
		askNext{i.cell}.apply(m)
		return
	}
	questions := m.questions(i.cell)
	if m.presenting && !m.player.Base.Config.Given.IsZero() && len(questions) > 0 {
		m.perform(questions[0].Intent)
		return
	}
	Select{i.cell}.apply(m)
	if about := explanationjob.SubjectOf(m.view, i.cell); about != (story.Subject{}) {
		showExplanation{about}.apply(m)
		m.explanation.LinkOperation(explanationjob.OperationIn(m.view.Server(i.cell.Server).Raft.Entry(i.cell.Index)))
	}
}

// visitNote goes to the instant of a note, and opens the explanation of its operation or election.
type visitNote cluster.Note

func (n visitNote) apply(m *model) {
	m.leave()
	switch {
	case n.Client != 0 && n.Seq != 0:
		showExplanation{story.Subject{Client: n.Client, Seq: n.Seq}}.apply(m)
	case n.Kind == cluster.NoteLeader:
		showExplanation{story.Subject{Elected: n.Term}}.apply(m)
	case n.Kind == cluster.NoteViolation:
		m.explanation.Close() // the card of the violation opens on arrival
	}
	m.player.JumpToEvent(n.ID, playback.Arrival{Arrived: m.visited})
}

// storyIn makes a future the current one, and opens an explanation in it.
type storyIn charts.StoryIn

func (i storyIn) apply(m *model) {
	other := i.Future != m.travel.Current()
	switchFuture{i.Future}.apply(m)
	showExplanation{i.About}.apply(m)
	if other && i.About != (story.Subject{}) {
		m.say("This explanation belongs to the other future, which is now the current one.", false)
	}
}

// followOperation selects an operation and opens its explanation.
type followOperation struct{ scene.Thing }

func (i followOperation) apply(m *model) {
	Select{i.Thing}.apply(m)
	showExplanation{story.Subject{Client: i.Client, Seq: i.Seq}}.apply(m)
}
