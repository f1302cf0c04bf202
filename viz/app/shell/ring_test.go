package shell

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/window"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/text"
)

// serverPlaces returns the middle of each server.
func (r *rig) serverPlaces() map[raft.ID]draw.Point {
	places := map[raft.ID]draw.Point{}
	for i := range r.view.Servers {
		places[r.view.Servers[i].ID] = r.position(i + 1)
	}
	return places
}

// division describes the islands, and whether there are clients beside them. On a phone, the logs
// of more than five servers have no room for a card, so it also describes the area that a card leaves.
func (r *rig) division() string {
	sides := r.stage.Geometry().Sides()
	division := fmt.Sprint(sides, sides != nil && len(slices.Concat(sides...)) < len(r.view.Servers)+len(r.view.Clients))
	if window.Narrow(r.size) && len(r.view.Servers) > 5 {
		division += fmt.Sprint(r.areas.Stage)
	}
	return division
}

// checkOrder checks that the servers of each island have the order of the ring, from left to right.
func (r *rig) checkOrder(name string) {
	r.t.Helper()
	g, n := r.stage.Geometry(), len(r.view.Servers)
	if g.Sides() == nil {
		return
	}
	onRing := func(i int) float64 { return math.Sin(2 * math.Pi * float64(i) / float64(n)) }
	for i := range n {
		for k := range n {
			a, b := r.position(i+1), r.position(k+1)
			wasLeft := onRing(i) < onRing(k)-0.01
			if g.SideAt(a) == g.SideAt(b) && wasLeft && a.X > b.X+1 {
				r.t.Errorf("%s: S%d (x=%v) is right of S%d (x=%v) on their side of the partition, want it on the left, as in the ring", name, i+1, a.X, k+1, b.X)
			}
		}
	}
}

func TestOnlyAPartitionMovesServersAndTheyKeepTheirOrder(t *testing.T) {
	for seed := range uint64(slow.Count(3, 12)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			rng := rand.New(rand.NewPCG(seed, 6))
			sc := setup.Initial()
			sc.Config.Servers = 3 + rng.IntN(7)
			r := openWith(t, []draw.Point{laptop, handset, {X: 844, Y: 390}}[seed%3], Options{Scenario: sc}).lead().withoutOffer()
			server := func() int { return 1 + rng.IntN(sc.Config.Servers) }
			for range 25 {
				division, places := r.division(), r.serverPlaces()
				lines := []string{
					fmt.Sprintf("crash s%d", server()), "restart all", fmt.Sprintf("pause s%d", server()), "resume all",
					fmt.Sprintf("cut s%d s%d", server(), server()), fmt.Sprintf("cut s%d -> s%d", server(), server()),
					fmt.Sprintf("cut c1 s%d", server()), fmt.Sprintf("bridge s%d", server()),
					fmt.Sprintf("isolate s%d", server()), fmt.Sprintf("partition s%d s%d c2", server(), server()), "heal", "heal",
					"lose reply", "fire 5", fmt.Sprintf("clients %d", rng.IntN(8)),
				}
				line := lines[rng.IntN(len(lines))]
				_ = r.Do(line) // a line that names a server twice is refused
				if rng.IntN(6) == 0 {
					r.key("G") // the lasso has a hint below the servers
				}
				r.must(r.Pass(time.Duration(rng.IntN(400)) * time.Millisecond))
				r.dirty = true
				r.endGlide()
				name := fmt.Sprintf("after %q", line)
				r.checkOrder(name)
				if now := r.serverPlaces(); r.division() == division && !maps.Equal(now, places) {
					t.Errorf("%s: the servers move from %+v to %+v, want them in place while the partition is unchanged", name, places, now)
				}
			}
		})
	}
}

func TestOnlyAPartitionMovesTheServersOfFigures7And8(t *testing.T) {
	for _, name := range []string{"figure-7", "figure-8"} {
		for _, size := range slow.OneIn(2, []draw.Point{laptop, handset}) {
			t.Run(fmt.Sprintf("%s at size %v", name, size), func(t *testing.T) {
				file := libraryFile(t, name)
				r := open(t, size)
				r.Apply(openFromLibrary{&file, 1})
				r.settle()
				r.endGlide()
				for stop := range r.guide.Stops() {
					division, places := r.division(), r.serverPlaces()
					r.guide.JumpTo(stop)
					r.settle()
					r.endGlide()
					name := fmt.Sprint("stop ", stop+1)
					r.checkOrder(name)
					if now := r.serverPlaces(); r.division() == division && !maps.Equal(now, places) {
						t.Errorf("%s: the servers move from %+v to %+v, want them in place while the partition is unchanged", name, places, now)
					}
				}
			})
		}
	}
}

// On a phone, the labels of the first election cover no server and no other label, and a request to all
// servers has one label.
func TestTheLabelsOfAnElectionDoNotPileUpOnAPhone(t *testing.T) {
	labelled := 0
	for seed := range uint64(5) {
		r := open(t, handset)
		sc := setup.FreePlay(r.rules)
		sc.Config.Seed += seed
		r.must(r.open(openRequest{scenario: sc, name: freePlay}))
		r.player.Playing = false
		for r.leader() == raft.None {
			r.must(r.Pass(2 * time.Millisecond))
			r.tick(1)
			labels := r.messageLabels()
			labelled += len(labels)
			if messages := r.differentMessages(); len(labels) > messages {
				t.Errorf("seed %d at %v: %d labels for %d different messages, want at most one each", seed, r.view.Now, len(labels), messages)
			}
			for i, label := range labels {
				for id, at := range r.serverPlaces() {
					x, y := max(label.X-at.X, at.X-label.X-label.W, 0), max(label.Y-at.Y, at.Y-label.Y-label.H, 0)
					if math.Hypot(float64(x), float64(y)) < float64(r.stage.Geometry().Radius)-2 {
						t.Errorf("seed %d at %v: a message's label at %+v covers S%d at %+v, want no overlap", seed, r.view.Now, label, id, at)
					}
				}
				if k := slices.IndexFunc(labels[:i], func(o draw.Rect) bool { return !o.Intersect(label).Empty() }); k >= 0 {
					t.Errorf("seed %d at %v: the message labels at %+v and %+v overlap, want them apart", seed, r.view.Now, labels[k], label)
				}
			}
		}
	}
	if labelled == 0 {
		t.Error("no message has a label, want at least one to check")
	}
}

// messageLabels returns the rectangles of the labels of an election's messages.
func (r *rig) messageLabels() (labels []draw.Rect) {
	for _, c := range r.list.Cmds {
		if c.Op != draw.OpText || !electionLabel.MatchString(c.Text) {
			continue
		}
		label := draw.Rect{X: c.Center.X, W: text.Width(c.Font, c.Size, c.Text), H: 1.25 * c.Size}
		label.X -= label.W * map[draw.Align]float32{draw.Center: 0.5, draw.Right: 1}[c.Align]
		label.Y = c.Center.Y - label.H/2
		labels = append(labels, label)
	}
	return labels
}

var electionLabel = regexp.MustCompile(`^(vote\? term \d+|yes|no|no-op at \d+)$`)

// differentMessages returns the number of messages in flight that differ in more than their receiver.
func (r *rig) differentMessages() int {
	different := map[string]bool{}
	for _, m := range r.view.InFlight {
		different[fmt.Sprintf("%v %T %+v", m.From, m.Payload, m.Payload)] = true
	}
	return len(different)
}
