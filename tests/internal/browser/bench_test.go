//go:build slow

package browser

import (
	"fmt"
	"slices"
	"testing"
)

// frameTimer wraps the page's animation frames. timeFrames(n) then returns the milliseconds that each of the next n
// frames takes, including the layout of the mirror that it leaves to the browser.
const frameTimer = `(() => {
	const request = window.requestAnimationFrame.bind(window);
	let record = () => {};
	window.requestAnimationFrame = (frame) => request((now) => {
		const begun = performance.now();
		frame(now);
		document.body.getBoundingClientRect();
		record(performance.now() - begun);
	});
	window.timeFrames = (n) => new Promise((done) => {
		const times = [];
		record = (ms) => {
			if (times.length < n && times.push(ms) === n) done(times);
		};
	});
})();`

// skipRasterizing makes WebGL ignore only the calls that change pixels, so that the cost of the other calls counts.
const skipRasterizing = `for (const call of ['drawElements', 'clear']) WebGL2RenderingContext.prototype[call] = () => {};`

// framesPerIteration is five seconds at 60 Hz.
const framesPerIteration = 300

// BenchmarkFrame measures whole frames of the page while a run under load plays in real time: the simulation, the
// layout, the triangles, Ebitengine and the screen reader's mirror. It leaves out filling the pixels, which is the
// graphics card's work.
//
// The longest frame is normally one with a garbage collection. In WebAssembly, Go marks the whole heap before it
// returns to the browser, so that frame grows with the run's memory. Only compare it between runs of the same length.
//
// The times are wall-clock times, so use a quiet machine:
//
//	go test -tags slow -run none -bench Frame -benchtime 2x ./tests/internal/browser
func BenchmarkFrame(b *testing.B) {
	needBrowser(b)
	for _, load := range []struct{ servers, clients int }{{5, 5}, {9, 5}, {25, 40}} {
		b.Run(fmt.Sprintf("servers=%d/clients=%d", load.servers, load.clients), func(b *testing.B) {
			const scenario = "servers %d\nclients %d\nseed 53\nlatency 8ms..16ms\nfor 0s\nworkload append\nkeys 3\n"
			p := openPlaying(b, fmt.Sprintf(scenario, load.servers, load.clients))
			timeFrames(b, p, framesPerIteration) // let the browser optimise the program

			var times []float64
			for b.Loop() {
				times = append(times, timeFrames(b, p, framesPerIteration)...)
			}
			slices.Sort(times)
			b.ReportMetric(times[len(times)/2], "median-ms")
			b.ReportMetric(times[len(times)*95/100], "p95-ms")
			b.ReportMetric(times[len(times)-1], "max-ms")
			b.ReportMetric(0, "ns/op")
		})
	}
}

// openPlaying opens a scenario on a laptop's screen, and plays it in real time from 1 s, when it has a leader.
func openPlaying(b *testing.B, scenario string) *Page {
	b.Helper()
	base, err := Serve(b.Context())
	if err != nil {
		b.Fatalf("serving the site: %v", err)
	}
	p, err := plain.borrow(b).Open(base+start(scenario), View{
		Width: 1366, Height: 657,
		Settings: `{"tourDone":true,"speed":9,"fixedSpeed":true}`,
		Script:   skipRasterizing + skipOfflineCopy + frameTimer + `localStorage.setItem('raftarium.welcomed', 'yes');`,
	})
	if err != nil {
		b.Fatalf("opening the page: %v", err)
	}
	b.Cleanup(p.Close)

	if err := p.Call("advance", "1s"); err != nil {
		b.Fatalf("advancing the run: %v", err)
	}
	if _, err := Eval[bool](p, `JSON.parse(raftarium.state()).playing || raftarium.press('button/play')`); err != nil {
		b.Fatalf("playing the run: %v", err)
	}
	return p
}

// timeFrames returns the milliseconds that each of the next n frames takes.
func timeFrames(b *testing.B, p *Page, n int) []float64 {
	b.Helper()
	times, err := Eval[[]float64](p, fmt.Sprintf(`timeFrames(%d)`, n))
	if err != nil {
		b.Fatalf("timing %d frames: %v", n, err)
	}
	s, err := p.State()
	if err != nil {
		b.Fatalf("reading the run's state: %v", err)
	}
	if !s.Playing {
		b.Fatalf("the run is paused at %v s, want it playing", s.Time)
	}
	return times
}
