//go:build slow

package paint

import (
	"strings"
	"testing"
	"time"

	"raftarium/tests/builtin"
	"raftarium/viz/app/shell"
	"raftarium/viz/draw"
)

// quietHost is a host that stores nothing.
type quietHost struct{}

func (quietHost) Load(string) string                  { return "" }
func (quietHost) Store(string, string)                {}
func (quietHost) Save(string, string) (string, error) { return "", nil }
func (quietHost) SetRun(string, time.Duration)        {}
func (quietHost) Dark() bool                          { return true }
func (quietHost) ReducedMotion() bool                 { return true }

var screenSize = draw.Point{X: 1440, Y: 900}

// crowd returns the whole program with 9 servers, full logs and at least 300 messages in flight.
func crowd(tb testing.TB) *shell.Shell {
	tb.Helper()
	s, err := shell.New(shell.Options{
		Code: builtin.Code(),
		Host: quietHost{},
	})
	if err != nil {
		tb.Fatalf("creating the shell: %v", err)
	}
	do := func(line string) {
		if err := s.Do(line); err != nil {
			tb.Fatalf("performing %q: %v", line, err)
		}
	}
	s.Apply(shell.SetServers{N: 9})
	do("with pre-vote leader-stickiness check-quorum") // so that the timeouts below elect nobody
	for _, line := range []string{"clients 9", "load mixed 16", "latency 90ms..110ms", "duplicate 100%"} {
		do(line)
	}
	must(tb, "playing for 20 s", s.Pass(20*time.Second))
	s.Update(shell.Tick{Size: screenSize})
	for range 400 {
		do("timeout s1 s3 s5 s7 s9")
		must(tb, "playing for 5 ms after the timeouts", s.Pass(5*time.Millisecond))
		s.Layout()
		messages := 0
		for i := range s.Tree().Nodes {
			if strings.HasPrefix(s.Tree().Nodes[i].ID, "message/") {
				messages++
			}
		}
		if messages >= 300 {
			return s
		}
	}
	tb.Fatal("setup: fewer than 300 messages are in flight after each of 400 rounds of timeouts, want at least 300")
	return nil
}

// frames returns a function that makes a whole frame of a crowd without the graphics card: the
// layout and the triangles.
func frames(tb testing.TB) func() {
	s := crowd(tb)
	var b builder
	a := newAtlas(initialAtlasSize, &noTexture{})
	frame := func() {
		s.Layout()
		b.build(s.List(), 1, pixelRect{0, 0, screenSize.X, screenSize.Y}, a)
	}
	for range usesBeforeCaching + 2 { // until all small shapes are cached
		frame()
	}
	return frame
}

func TestACrowdedFrameAllocatesLittle(t *testing.T) {
	const frameAllocs = 50
	frame := frames(t)
	if n := testing.AllocsPerRun(20, frame); n > frameAllocs {
		t.Errorf("a frame with 9 servers and at least 300 messages makes %v allocations, want at most %d", n, frameAllocs)
	}
}

// BenchmarkFrame measures one frame of a crowd without the graphics card. The goal is 1 ms. It
// also runs under Node.js, with testdata/node.cjs (docs/reference/benchmarks.md).
func BenchmarkFrame(b *testing.B) {
	frame := frames(b)
	b.ReportAllocs()
	for b.Loop() {
		frame()
	}
}
