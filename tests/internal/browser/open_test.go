//go:build slow

package browser

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/dom"
	pagedomain "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// The button Open and its key open the browser's file dialog. The chosen run is shown.
func TestOpenAsksForAFileAndLoadsIt(t *testing.T) {
	t.Parallel()
	r := open(t, wide, "")
	path := filepath.Join(t.TempDir(), "three.raft")
	utf16 := "\xfe\xff\x00" + strings.Join(strings.Split("servers 3\nseed 99\n", ""), "\x00") // the page must not decode it as UTF-8
	r.ok(os.WriteFile(path, []byte(utf16), 0o644))
	asked := make(chan *pagedomain.EventFileChooserOpened, 1)
	r.ok(chromedp.Listen(r.ctx, func(ev any) {
		if e, ok := ev.(*pagedomain.EventFileChooserOpened); ok {
			asked <- e
		}
	}))
	ctx, stop := r.stepContext()
	defer stop()
	_, err := chromedp.Call(ctx, pagedomain.SetInterceptFileChooserDialog, pagedomain.SetInterceptFileChooserDialogParams{Enabled: true})
	r.ok(err)
	r.more("run")
	for way, ask := range map[string]func(*rig){"click": func(r *rig) { r.click("button/open") }, "key": func(r *rig) { r.ok(r.Key("<")) }} {
		r.part("by "+way, func(t *testing.T, r *rig) {
			ask(r)
			select {
			case e := <-asked:
				_, err = chromedp.Call(ctx, dom.SetFileInputFiles, dom.SetFileInputFilesParams{Files: []string{path}, BackendNodeID: e.BackendNodeID})
				r.ok(err)
			case <-ctx.Done():
				t.Fatalf("Open shows no file dialog, want one: %v", ctx.Err())
			}
			r.state("the run of the chosen UTF-16 file, with seed 99 and 3 servers", func(s State) bool { return s.Seed == 99 && len(s.Servers) == 3 })
			if !r.isTrue(`raftarium.press("button/dice")`) {
				t.Fatal("a script can't press button/dice, want it reachable although it's in a menu")
			}
			r.state("button/dice starts a run with a seed other than 99", func(s State) bool { return s.Seed != 99 })
		})
	}
}
