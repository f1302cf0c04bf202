//go:build slow

package browser

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	pagedomain "github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"

	"raftarium/internal/format/link"
	"raftarium/netsim/cluster"
	"raftarium/viz/picture"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

func TestEmbeddedFramesLoadNothingBeforeAClick(t *testing.T) {
	t.Parallel()
	r := openTab(t, wide)
	start := link.Start{Scenario: "servers 7\nworkload none\nat 0s note S1 هو القائد 领导者\n", Embed: true, Play: true}
	frame := picture.Frame(new(cluster.View), scene.Options{Theme: &ui.Light}, "Election", "S1's turn", r.base+"#"+start.Encode())
	notes := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, "<!doctype html>", strings.Repeat(frame, 10))
	}))
	defer notes.Close()
	_, err := run(r.Page, chromedp.Navigate(notes.URL))
	r.ok(err)
	r.ok(r.Frames(3))
	requests := r.Requests()
	first := slices.Index(requests, notes.URL+"/")
	if first < 0 {
		t.Fatalf("the browser requested %q, want the embedding page %s/ among them", requests, notes.URL)
	}
	for _, url := range requests[first:] {
		if strings.HasPrefix(url, r.base) {
			t.Errorf("before a click, the embedding page requests %s, want nothing of the visualizer", url)
		}
	}
	r.ok(r.Click(368, 425)) // Play
	r.until("exactly one iframe shows S7 after a click on the first one's Play", func() bool { return r.framesWith(`[data-id="server/7"]`) == 1 })
	if n := r.framesWith("a > svg"); n != 9 {
		t.Errorf("after a click on one of 10 iframes, %d still have their poster, want 9", n)
	}
}

// framesWith counts the frames, of any origin, that have an element. It skips frames that are loading.
func (r *rig) framesWith(selector string) int {
	r.t.Helper()
	n, err := run(r.Page, func(ctx context.Context, t *chromedp.Target) (n int, err error) {
		tree, err := cdp.Call(ctx, t, pagedomain.GetFrameTree, cdp.Empty{})
		if err != nil {
			return 0, err
		}
		for _, child := range tree.FrameTree.ChildFrames {
			world, err := cdp.Call(ctx, t, pagedomain.CreateIsolatedWorld, pagedomain.CreateIsolatedWorldParams{FrameID: child.Frame.ID, WorldName: "test"})
			if err != nil {
				continue
			}
			found, err := cdp.Call(ctx, t, runtime.Evaluate, runtime.EvaluateParams{
				Expression: fmt.Sprintf("!!document.querySelector(%q)", selector), ContextID: world.ExecutionContextID,
			})
			if err == nil && string(found.Result.Value) == "true" {
				n++
			}
		}
		return n, nil
	})
	r.ok(err)
	return n
}
