package histories_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// twoBursts returns the history of two clicks on "Fire 5 Appends", with random latencies and up to 8 s between them.
// The Appends add the letters A to J.
func twoBursts(seed uint64) *scene.History {
	random := rand.New(rand.NewPCG(seed, 0))
	j := check.New(check.Config{Servers: 3, KeepHistory: true})
	var now netsim.Time
	var event netsim.EventID
	wait := func(ms int) {
		now = now.Add(time.Duration(ms) * time.Millisecond)
		event++
		j.At(now, event)
	}
	for _, letters := range []string{"ABCDE", "FGHIJ"} {
		wait(1 + random.IntN(8000))
		for i, letter := range letters {
			j.Invoked(kv.ClientID(i+1), kv.Op{Kind: kv.Append, Key: "x", Value: string(letter)})
		}
		wait(40)
		for _, i := range random.Perm(len(letters)) {
			wait(random.IntN(15))
			j.Returned(kv.ClientID(i+1), new(kv.Result))
		}
	}
	in := &scene.History{Key: j.KeyHistory("x"), End: now}
	for !in.Key.Work(1 << 20) {
	}
	return in
}

func drawHistory(in *scene.History, area draw.Rect) (*draw.List, *scene.Plot) {
	f := scene.Frame{View: new(cluster.View), List: new(draw.List), Tree: new(ui.Tree)}
	f.Options.Theme = &ui.Dark
	p := new(scene.Plot)
	f.Histories(area, in, p)
	return f.List, p
}

func TestAPauseDoesNotSqueezeTheBars(t *testing.T) {
	area := draw.Rect{W: 1366, H: 450}
	for seed := range uint64(50) {
		in := twoBursts(seed)
		in.Window = in.Fitted(in.End, area.W)
		_, p := drawHistory(in, area)
		for i := range in.Key.Calls {
			from, to := in.Key.Calls[i].Interval()
			if width := p.X(to) - p.X(from); width < 80 {
				t.Fatalf("seed %d: the bar from %v to %v is %v points wide, want at least 80", seed, from, to, width)
			}
		}
	}
}

func TestShortenedPausesKeepTheOrderAndFollowADrag(t *testing.T) {
	const drag = 100
	area := draw.Rect{W: 1366, H: 450}
	for seed := range uint64(20) {
		in := twoBursts(seed)
		in.Window = in.Fitted(in.End, area.W)
		_, before := drawHistory(in, area)
		in.Window = before.Scale.Moved(in.Window, float64(drag/before.Area.W))
		_, after := drawHistory(in, area)

		for x := before.Area.X; x < area.W; x++ {
			at := before.TimeAt(x)
			if next := before.TimeAt(x + 1); next <= at {
				t.Fatalf("seed %d: x=%v is at %v and the next point at %v, want a later time", seed, x, at, next)
			}
			if got := after.X(at); math.Abs(float64(got-(x-drag))) > 0.1 {
				t.Fatalf("seed %d: a drag by %d points moves %v from x=%v to %v, want %v", seed, drag, at, x, got, x-drag)
			}
		}
	}
}

func TestEachOfAFewOperationsKeepsItsLabelAtAnyZoom(t *testing.T) {
	for _, height := range []float32{300, 450} {
		for length := 150 * time.Millisecond; length < 4*time.Second; length += length / 50 {
			in := twoBursts(1)
			start, _ := in.Key.Calls[5].Interval()
			in.Window = scene.Window{From: start, To: start.Add(length)}
			list, _ := drawHistory(in, draw.Rect{W: 1366, H: height})
			for _, letter := range "FGHIJ" {
				label := fmt.Sprintf("x+=%c", letter)
				if !slices.ContainsFunc(list.Cmds, func(c draw.Cmd) bool { return c.Text == label }) {
					t.Fatalf("height %v, window of %v: the label %q is missing, want it drawn", height, length, label)
				}
			}
		}
	}
}
