package shell

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/navigation"
)

// stretch holds the real times of the playback between two stops.
type stretch struct {
	total time.Duration
	// firstEvent is the time until something first happens, or total if nothing does.
	firstEvent time.Duration
	// longestWait is the longest time in which nothing happens.
	longestWait time.Duration
}

// visibleState describes what a lesson draws of the servers, links and clients, apart from timers and messages.
func (r *rig) visibleState() string {
	var state strings.Builder
	for _, s := range r.view.Servers {
		fmt.Fprint(&state, s.Up, s.Raft.Last(), ";")
		if !r.hiddenParts().Has(script.PartRoles) {
			fmt.Fprint(&state, s.Raft.Role, s.Raft.Term, s.Raft.Commit, ";")
		}
	}
	for _, c := range r.view.Clients {
		if c.Busy {
			fmt.Fprint(&state, c.ID, ";")
		}
	}
	fmt.Fprint(&state, r.view.Network.Cuts)
	if c := r.lessonComparison(); c != nil {
		state.WriteString(c.String())
	}
	return state.String()
}

// catchesTheEye reports whether m is drawn as more than a heartbeat, a repeated acknowledgement or a futile
// retransmission.
func (r *rig) catchesTheEye(m cluster.MessageView) bool {
	showsRoles := !r.hiddenParts().Has(script.PartRoles)
	to := r.view.Server(m.To.Server)
	switch p := m.Payload.(type) {
	case *kv.Request, *kv.Reply:
		return true
	case *raft.AppendEntries:
		arrives := to != nil && to.Up && !r.view.IsCut(m.From, m.To)
		return arrives && len(p.Entries) > 0
	case *raft.AppendEntriesReply:
		confirmsNews := func(peer raft.PeerStatus) bool { return peer.ID == m.From.Server && peer.Match < p.Index }
		return showsRoles && to != nil && (!p.Success || slices.ContainsFunc(to.Raft.Peers, confirmsNews))
	}
	return showsRoles
}

// pointsOutEvidence reports whether the caption explains outlined cells, and announces no event to wait for.
func (r *rig) pointsOutEvidence() bool {
	announcesEvent := strings.Contains(strings.ToLower(r.guide.Caption().Text), "watch")
	return !announcesEvent && len(r.guide.Picture.Focus().Cells) > 0
}

// playStretch leaves the current stop as a student does, and measures the playback up to the next one.
func (r *rig) playStretch() (s stretch) {
	if r.player.AtQuestion() {
		r.Apply(navigation.Predict(0))
	} else {
		r.Apply(navigation.Next{})
	}
	for r.Arriving() {
		r.Elapse()
	}

	var lastEvent, lastEvidence time.Duration
	for r.guide.PlaysToStop() {
		state, now := r.visibleState(), r.view.Now
		r.Elapse()
		s.total += tickTime
		if r.pointsOutEvidence() {
			lastEvidence = s.total
		}
		s.longestWait = max(s.longestWait, s.total-max(lastEvent, lastEvidence))

		messageMoves := r.view.Now > now && slices.ContainsFunc(r.view.InFlight, r.catchesTheEye)
		if lastEvent == 0 {
			s.firstEvent = s.total
		}
		if messageMoves || r.visibleState() != state {
			lastEvent = s.total
		}
	}
	return s
}

func TestALessonShowsARepairBeforeTheNextThingHappens(t *testing.T) {
	r := lessonStop(t, laptop, "intro", 14)
	r.Apply(navigation.Next{})
	for len(r.view.Network.Cuts) > 0 {
		r.Elapse()
	}

	var shown time.Duration
	for ; len(r.view.InFlight) == 0; shown += tickTime {
		r.Elapse()
	}
	if want := 500 * time.Millisecond; shown < want {
		t.Errorf("S3 asks for votes %v after the repair, want at least %v", shown, want)
	}
}

func TestALessonAboutVotesShowsNoRefusedEntries(t *testing.T) {
	for name, step := range map[string]int{"intro": 15, "lesson-5": 5} {
		r := lessonStop(t, laptop, name, step)
		r.Apply(navigation.Next{})
		for r.tick(1); r.guide.PlaysToStop(); r.tick(3) {
			if rows := r.wordsOf("log/"); strings.Contains(rows, "Refused") {
				t.Fatalf("%s: the logs say %q, want no refused entries", r.where(), rows)
			}
		}
	}
}

func TestLesson1KeepsTheSizeOfItsCellsWhileAServerJoins(t *testing.T) {
	for _, size := range []draw.Point{laptop, {X: 1200, Y: 657}, handset} {
		r := lessonStop(t, size, "lesson-1", 9)
		r.Apply(navigation.Next{})
		r.tick(1)
		want := r.node("cell/1/5").Rect
		for r.guide.PlaysToStop() {
			r.tick(6)
			got := r.node("cell/1/5").Rect
			if size == handset { // it has no room for a spare row
				want.H = got.H
			}
			if got.W != want.W || got.H != want.H {
				t.Fatalf("%s: S1's entry 5 measures %v x %v, want %v x %v as before", r.where(), got.W, got.H, want.W, want.H)
			}
		}
	}
}

func TestEachCaptionBetweenStopsFits(t *testing.T) {
	for _, size := range laptopAndPhone {
		for lesson := 1; lesson <= 14; lesson += slow.Count(5, 1) {
			r := lessonStop(t, size, fmt.Sprint("lesson-", lesson), 1)
			var shown string
			r.followLesson(func() {
				text := r.guide.Caption().Text
				if text == shown || !r.guide.PlaysToStop() {
					return
				}
				shown = text
				r.Layout()
				room, caption := r.areas.Headline, r.node("caption/text").Rect
				if !r.showsWhole(text) || caption.Y+caption.H > room.Y+room.H+1 {
					t.Errorf("%s: the caption %q is at %+v, want all of it within %+v", r.where(), text, caption, room)
				}
			}, func() {})
		}
	}
}

func TestALessonsEventsComeAfterTheirCaptionAndWithoutLongWaits(t *testing.T) {
	const (
		earliestEvent = 900 * time.Millisecond
		longestWait   = 2 * time.Second
	)
	// A lesson may spend a third more time between its stops than these seconds.
	baselines := map[string]float64{
		"intro": 41.7, "lesson-1": 38.9, "lesson-2": 18.1, "lesson-3": 16.8, "lesson-4": 23.1,
		"lesson-5": 26.5, "lesson-6": 36.0, "lesson-7": 19.1, "lesson-8": 27.5, "lesson-9": 22.9,
		"lesson-10": 26.7, "lesson-11": 32.8, "lesson-12": 29.7, "lesson-13": 22.1, "lesson-14": 31.0,
	}
	for name, baseline := range baselines {
		t.Run(name, func(t *testing.T) {
			r := lessonStop(t, laptop, name, 1)
			var total time.Duration
			for step := 1; step < len(r.guide.Stops()); step++ {
				s := r.playStretch()
				total += s.total
				t.Logf("%s after step %d: first event %.2f s, longest wait %.2f s, total %.2f s",
					name, step, s.firstEvent.Seconds(), s.longestWait.Seconds(), s.total.Seconds())

				isSkipped := s.total <= 100*time.Millisecond // the next note is about the same scene
				if !isSkipped && s.firstEvent < earliestEvent {
					t.Errorf("after step %d, the first event comes after %v, want at least %v", step, s.firstEvent, earliestEvent)
				}
				if s.longestWait > longestWait {
					t.Errorf("after step %d, nothing happens for %v, want at most %v", step, s.longestWait, longestWait)
				}
			}
			if limit := baseline * 4 / 3; total.Seconds() > limit {
				t.Errorf("the lesson plays for %.1f s, want at most %.1f s", total.Seconds(), limit)
			}
		})
	}
}
