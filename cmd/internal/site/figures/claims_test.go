package figures

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/subtests"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// These tests look for pictures of the book that seem to say something else than their sentences.

func TestNoFilmPlaysAFailedElectionWithoutABeat(t *testing.T) {
	type election struct {
		candidate raft.ID
		term      raft.Term
	}
	for _, figure := range bookStoryboards(t) {
		b := figure.storyboard(t)
		if b.view.Time { // its chart keeps each election in view
			continue
		}
		explained := map[election]bool{}
		frames := map[election][]netsim.Time{}
		_ = b.play(func(contents frame, c framePosition) {
			for _, s := range contents.view.Servers {
				e := election{s.ID, s.Raft.Term}
				if s.Up && s.Raft.Role != raft.Follower {
					isOldLeader := c.isInLeadIn() && s.Raft.Role == raft.Leader // the first beat may be its crash
					explained[e] = explained[e] || c.atBeat || isOldLeader
					frames[e] = append(frames[e], contents.view.Now)
				}
			}
		})
		for e, instants := range frames {
			if !explained[e] {
				t.Errorf("%s shows %v in an election for term %d at %v only between beats, want a beat that shows it",
					figure.name, e.candidate, e.term, instants[0])
			}
		}
	}
}

func TestTheMessageThatArrivesFirstIsClearlyNearest(t *testing.T) {
	const lead = 10 // pixels
	compared := 0
	for _, figure := range bookStoryboards(t) {
		t.Run(figure.name, func(t *testing.T) {
			b := figure.storyboard(t)
			for i := range b.direction.Beats {
				contents := b.frameAt(i)
				marked := slices.DeleteFunc(slices.Clone(contents.view.InFlight), func(m cluster.MessageView) bool {
					return !slices.Contains(contents.marked, scene.ThingMessage(m.ID))
				})
				for _, first := range marked {
					for _, later := range marked {
						if first.To != later.To || later.Due.Sub(first.Due) < ms {
							continue
						}
						compared++
						near, far := wayLeft(t, b, contents, first), wayLeft(t, b, contents, later)
						if near+lead > far {
							t.Errorf("beat %d: %v's message arrives first and is %.0f pixels from %v, want it at least %d nearer than %v's, at %.0f",
								i+1, first.From, near, first.To, lead, later.From, far)
						}
					}
				}
			}
		})
	}
	if compared == 0 && !subtests.Filtered() {
		t.Error("no messages race to one server, want the requests for votes of chapter 2")
	}
}

// wayLeft returns the distance between a message of the ring and its receiver.
func wayLeft(t *testing.T, b *storyboard, contents frame, m cluster.MessageView) float64 {
	t.Helper()
	parts, _ := b.arrange(&contents, false)
	target := b.canvas(contents, ui.Light, false, new(draw.List))
	for _, p := range parts {
		p.paint(target, p.area)
	}
	placeOf := func(id string) draw.Point {
		i := slices.IndexFunc(target.Tree.Nodes, func(n ui.Node) bool { return n.ID == id })
		if i < 0 {
			t.Fatalf("the picture has no %s, want both the message and its receiver", id)
		}
		return target.Tree.Nodes[i].Rect.Center()
	}
	from, to := placeOf(fmt.Sprintf("message/%d", m.ID)), placeOf(fmt.Sprintf("server/%d", m.To.Server))
	return math.Hypot(float64(to.X-from.X), float64(to.Y-from.Y))
}

func TestThePictureOfABeatShowsTheTermsAndTablesOfItsSentence(t *testing.T) {
	named := regexp.MustCompile(`\b(term \d+|table|snapshot|disk)`)
	for p := range beatPictures(t) {
		for _, words := range named.FindAllString(p.beat.Sentence, -1) {
			shows := func(c draw.Cmd) bool {
				isPlainCell := c.Font == draw.SansBold && "term "+c.Text == words
				return isPlainCell || strings.Contains(c.Text, words)
			}
			if !slices.ContainsFunc(p.texts(), shows) {
				t.Errorf("%v lacks %q, which its sentence names: %s", p, words, p.beat.Sentence)
			}
		}
	}
}

func TestTheSnapshotQuestionShowsTheSessionTableOnlyInMemory(t *testing.T) {
	places := textsOfBeat(t, "its entry has been deleted")
	placeOfText(t, places, "C1 #1")
	placeOfText(t, places, "in memory")
	for words := range places {
		if strings.HasPrefix(words, "sessions:") || words == "no session table" {
			t.Errorf("the snapshot says %q, want no word on sessions, which would give away the question's answer", words)
		}
	}
}

func TestTheFirstPagesDrawAllTermsInOneColour(t *testing.T) {
	laterTerms := []draw.Color{ui.Light.Term(2), ui.Light.Term(3), ui.Light.Term(4)}
	hasLaterTerm := func(c draw.Cmd) bool {
		return slices.Contains(laterTerms, c.Fill) || slices.Contains(laterTerms, c.Stroke)
	}
	elsewhere := 0
	for p := range beatPictures(t) {
		if !slices.ContainsFunc(p.List.Cmds, hasLaterTerm) {
			continue
		}
		if strings.HasPrefix(p.name, "book.") || strings.HasPrefix(p.name, "intro.") {
			t.Errorf("%v has the colour of a later term, want only that of term 1, because terms aren't introduced yet", p)
		} else {
			elsewhere++
		}
	}
	if elsewhere == 0 {
		t.Error("no picture has the colour of a later term, want some in the chapters")
	}
}

func TestTheIntroductionShowsThatC2IsCutOff(t *testing.T) {
	places := textsOfBeat(t, "gets only its own vote")
	client, note := placeOfText(t, places, "C2"), placeOfText(t, places, "cut off with S3")
	if below := note.Y - client.Y; below < 0 || below > 60 || note.X+note.W < client.X {
		t.Errorf("the note is at %+v, want it just below C2's name at %+v", note, client)
	}
}

// The stage draws a message's label only if the message stands out.
func TestTheFirstFilmsLabelNoBookkeeping(t *testing.T) {
	for _, figure := range bookFilms(t) {
		if figure.name != "book.1" && figure.name != "intro.5" {
			continue
		}
		data, _ := recordFilm(t, figure.storyboard(t), false)
		for _, word := range []string{"no-op", "refused", "heartbeat"} {
			if slices.ContainsFunc(data.Elements, func(element string) bool { return strings.Contains(element, word) }) {
				t.Errorf("a frame of %s says %q, want no such label, because the book hasn't explained it yet", figure.name, word)
			}
		}
	}
}

func TestAJoiningServerIsNewAndNotRemoved(t *testing.T) {
	places := textsOfBeat(t, "under a new name, S4")
	name, state := placeOfText(t, places, "S4"), placeOfText(t, places, "new")
	if math.Abs(float64(name.Center().Y-state.Center().Y)) > 2 {
		t.Errorf(`"new" is at %+v, want it in the row of S4, at %+v`, state, name)
	}
}
