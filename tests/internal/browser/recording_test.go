//go:build slow

package browser

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/chromedp"

	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/recording/tape"
)

// tenMinutes returns a recording like those of `raftarium lab --for 10m`: five servers, a heartbeat
// every 50 ms, a command and a line of output every second, and a failure at the end.
func tenMinutes() []byte {
	const servers, heartbeat = 5, 50 * time.Millisecond
	random := rand.New(rand.NewPCG(1, 2))
	events := []tape.Event{{Kind: tape.Boot, N: servers}}
	var now time.Duration
	var sent, last int
	add := func(e tape.Event) {
		if e.Kind == tape.Deliver {
			now += time.Duration(random.IntN(5000)) * time.Microsecond
		} else if e.Kind == tape.Send {
			sent++
		}
		e.At = now
		events = append(events, e)
	}
	for round := range 10 * time.Minute / heartbeat {
		now = (round + 1) * heartbeat
		command := strconv.Itoa(1000 + int(round/20))
		// One round of twenty replicates an entry, and the next one commits it.
		state, terms := tape.State{Term: 1, Keep: last, Commit: last}, []int(nil)
		if round%20 == 0 {
			state.Entries, terms, last = []tape.Entry{{Term: 1, Command: command}}, []int{1, 1}, last+1
			add(tape.Event{Kind: tape.Print, Text: "Start " + command})
		}
		change := func(server int, s tape.State) {
			if server == 0 {
				s.Role, s.Next, s.Match = tape.Leader, slices.Repeat([]int{s.Keep + 1}, servers), slices.Repeat([]int{s.Keep}, servers)
			}
			if round%20 <= 1 {
				add(tape.Event{Kind: tape.Change, Server: server, State: &s})
			}
			if round%20 == 1 {
				add(tape.Event{Kind: tape.Apply, Server: server, N: last, Text: command})
			}
		}
		change(0, state)
		first := sent
		for to := 1; to < servers; to++ {
			add(tape.Event{Kind: tape.Send, Message: &tape.Message{
				RPC: tape.AppendEntries, To: to, Request: tape.None, Term: 1, Index: state.Keep, IndexTerm: 1, Commit: state.Commit, Terms: terms,
			}})
		}
		for _, i := range random.Perm(servers - 1) {
			add(tape.Event{Kind: tape.Deliver, Server: i + 1, N: first + i})
			change(i+1, state)
			add(tape.Event{Kind: tape.Send, Server: i + 1, Message: &tape.Message{RPC: tape.AppendEntries, Request: first + i, Term: 1, OK: true}})
			add(tape.Event{Kind: tape.Deliver, N: sent - 1})
		}
	}
	add(tape.Event{Kind: tape.Found, Text: "panic", Finding: &tape.Finding{Rule: "panic", Text: "S1 panics."}})
	return recording.Encode(events)
}

// untilFrame is a script that measures the time until the end of the first frame with a state.
const untilFrame = `window.untilFrame = async (holds) => {
	const from = performance.now();
	do await new Promise(requestAnimationFrame); while (!holds(JSON.parse(raftarium.state())));
	await new Promise(requestAnimationFrame);
	return performance.now() - from;
}`

// BenchmarkRecording drops a recording on a new page. It reports the time from the drop to the end
// of the first frame, and the time of "Go to the failure", each also as processor time of the page's
// thread. RAFTARIUM_RECORDING is the absolute path of a file to use in place of the generated one.
func BenchmarkRecording(b *testing.B) {
	ok := func(step string, err error) {
		if b.Helper(); err != nil {
			b.Fatalf("%s: %v", step, err)
		}
	}
	file := os.Getenv("RAFTARIUM_RECORDING")
	if file == "" {
		file = filepath.Join(b.TempDir(), "ten.rec.txt")
		ok("writing the recording", os.WriteFile(file, tenMinutes(), 0o666))
	}
	base, err := Serve(b.Context())
	ok("serving the site", err)
	sums := map[string]float64{"ns/op": 0}
	for b.Loop() {
		browser, err := Start(b.Context(), Options{}) // a used one has already optimised the reader
		ok("starting Chromium", err)
		closeBrowser := sync.OnceFunc(browser.Close)
		b.Cleanup(closeBrowser)
		p, err := browser.Open(base, View{Width: 1280, Height: 800, Scale: small, Settings: Visited})
		ok("opening the page", err)
		run := func(script string) float64 {
			ms, err := Eval[float64](p, script)
			ok("running a script", err)
			return ms
		}
		busy := func() float64 {
			all, err := chromedp.Call(p.ctx, performance.GetMetrics, cdp.Empty{})
			ok("reading the performance metrics", err)
			return 1000 * all.Metrics[slices.IndexFunc(all.Metrics, func(m *performance.Metric) bool { return m.Name == "ThreadTime" })].Value
		}
		drag := func(typ input.DispatchDragEventType) {
			data := &input.DragData{Items: []*input.DragDataItem{}, Files: []string{file}, DragOperationsMask: 1}
			_, err := chromedp.Call(p.ctx, input.DispatchDragEvent, input.DispatchDragEventParams{Type: typ, X: 400, Y: 300, Data: data})
			ok("dragging the recording onto the page", err)
		}
		_, err = chromedp.Call(p.ctx, performance.Enable, performance.EnableParams{})
		ok("enabling the performance metrics", err)
		ok("waiting for frames before the drag", p.Frames(30))
		run(untilFrame + `;
			raftarium.seek(1);
			window.shown = new Promise((done) => addEventListener('drop', () => done(untilFrame((s) => !s.clients?.length)), true));
			0`)
		drag(input.DispatchDragEventTypeDragEnter)
		drag(input.DispatchDragEventTypeDragOver)
		ok("waiting for frames before the drop", p.Frames(30))
		start := busy()
		drag(input.DispatchDragEventTypeDrop) // Page.Drop would wait for further frames
		sums["picture-ms"] += run(`shown`)
		shown := busy()
		sums["failure-ms"] += run(`raftarium.press('recording/failure') ? untilFrame((s) => s.verdict.violations?.length) : 0`)
		sums["picture-cpu-ms"] += shown - start
		sums["failure-cpu-ms"] += busy() - shown
		closeBrowser()
	}
	for unit, sum := range sums {
		b.ReportMetric(sum/float64(b.N), unit)
	}
}
