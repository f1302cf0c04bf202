package shell

import (
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/voice"
)

// sentence is the text above the stage.
type sentence struct {
	text  string
	tone  tone
	about story.Subject // the target of the link
	link  string        // a label such as "Story of C", or ""
}

// speaker has the state of the sentence and of the speed Auto.
type speaker struct {
	voice   voice.Voice
	told    situation // of the sentence
	partial bool      // some notes were missing for it
	held    playhead  // the instant at which Auto waits; zero if it does not
}

// playhead identifies an instant among all runs and futures.
type playhead struct {
	future *travel.Future
	at     travel.Moment
}

// situation has the inputs of the sentence.
type situation struct {
	playhead
	waits, invite bool
	violations    int // the judge finds some of them later
}

func (r *run) playhead() playhead { return playhead{r.travel.Current(), r.travel.Now()} }

func (m *model) situation() situation {
	free := !m.talk.on() && m.recording == nil && m.lesson == nil && !m.presenting && len(m.base.Steps) == 0
	return situation{m.playhead(), m.waits(), free, len(m.view.Verdict.Violations)}
}

// instant returns the input of the voice.
func (m *model) instant(notes []cluster.Note) *voice.Instant {
	s, c := m.situation(), &m.code
	foreign := c.Raft.Name != ours || c.Server.Name != ours || c.Client.Name != ours
	return &voice.Instant{View: &m.view, Notes: notes, Stops: m.world.Stops(), Foreign: foreign, Invite: s.invite, Waits: s.waits}
}

// sentenceNow returns the sentence at the playhead.
func (m *model) sentenceNow() sentence {
	m.followPlayhead()
	s := m.speaker.voice.Sentence()
	tones := [...]tone{voice.Neutral: toneNeutral, voice.Good: toneRight, voice.Warning: toneWrong, voice.Violated: toneViolated}
	return sentence{s.Text, tones[s.Tone], s.About, s.Link}
}

// followPlayhead chooses the sentence anew if anything but playing has changed the run.
func (m *model) followPlayhead() {
	p := &m.speaker
	if !m.waits() {
		p.held = playhead{}
	}
	if now := m.situation(); now != p.told || p.partial && !m.playing {
		past, _ := m.notes()
		p.voice.Arrive(m.instant(past))
		p.told, p.partial = now, m.heard.pending
	}
}

// tickTime is the real time of a tick.
const tickTime = time.Second / TicksPerSecond

// narrate updates the sentence after a tick of playing.
func (m *model) narrate() {
	if m.seek == nil {
		notes, _ := m.world.Notes(0)
		m.speaker.voice.Play(m.instant(notes), tickTime)
		m.speaker.told, m.speaker.partial = m.situation(), false
	}
}

// autoTick returns the virtual time of the next tick at the speed Auto.
func (m *model) autoTick() time.Duration {
	var step, note time.Duration
	if ahead := m.world.Ahead(); len(ahead) > 0 {
		step = ahead[0].At.Sub(m.view.Now)
	}
	if m.recording != nil {
		note = m.recording.End.At.Sub(m.view.Now)
		if _, ahead := m.notes(); len(ahead) > 0 {
			note = ahead[0].At.Sub(m.view.Now)
		}
	}
	return m.speaker.voice.Pace(m.instant(nil), tickTime, step, note)
}

// waits reports whether Auto holds time until the user acts or presses Play. The run is then paused.
func (m *model) waits() bool { return !m.playing && m.seek == nil && m.speaker.held == m.playhead() }

// waitAfter lets Auto wait after a partition, and ends the wait after any other action. Otherwise
// the check of its quorum would depose the old leader before the user can send it a request.
// waited is the result of waits before the action.
func (m *model) waitAfter(a script.Action, waited bool) {
	m.playing, m.speaker.held = m.playing || waited && !m.alarm, playhead{}
	switch a.(type) {
	case script.Partition, script.Isolate:
		if m.playing && m.seek == nil && m.settings.Speed == auto && !m.talk.on() && len(m.view.Network.Cuts) > 0 {
			m.playing, m.speaker.held = false, m.playhead()
		}
	}
}

// endWait lets a run that waits play on.
func (m *model) endWait() {
	if m.waits() {
		m.playing, m.speaker.held = true, playhead{}
	}
}
