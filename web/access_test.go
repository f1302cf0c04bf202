//go:build slow

package web

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"raftarium/internal/testutil/expect"
)

// openTestPage returns a tab that shows testdata/page.
func openTestPage(t *testing.T) context.Context {
	t.Helper()
	ctx := browser(t)
	site, err := page()
	if err != nil {
		t.Fatalf("building testdata/page: %v", err)
	}
	if msg := open(t, ctx, serveUnderPath(t, site), ""); msg != "" {
		t.Fatalf("the page is not ready: %s", msg)
	}
	return ctx
}

func TestOnlyTheFirstStatusSaysHowToReachTheKeys(t *testing.T) {
	ctx := openTestPage(t)
	const status = `document.getElementById('status').textContent`
	expect.Contains(t, "the first status", eval[string](t, ctx, status), "focus mode")
	expect.Equal(t, "the next status", eval[string](t, ctx, `raftariumHost.mirror('{"status": "S2 leads"}'), `+status), "S2 leads")
}

func TestAFocusedDialogIsDescribedByItsText(t *testing.T) {
	ctx := openTestPage(t)
	got := eval[string](t, ctx, `raftariumHost.mirror(JSON.stringify({focus: 'd', nodes: [
		{id: 'before', role: 'text', label: 'S1 leads'},
		{id: 'd', role: 'dialog', label: 'Not opened'},
		{id: 'close', in: 'd', role: 'button', label: 'Close'},
		{id: 'why', in: 'd', role: 'status', label: 'There is no S9'},
	]})), document.querySelector('[role=dialog]').getAttribute('aria-describedby')`)
	expect.Equal(t, "the dialog's description", got, "node-why")
}

func TestAMagnifiedPageLeavesTheWheelToTheBrowser(t *testing.T) {
	ctx := openTestPage(t)
	const browserMayScroll = `document.querySelector('canvas').dispatchEvent(
		new WheelEvent('wheel', { deltaY: 100, bubbles: true, cancelable: true }))`

	for _, scale := range []float64{1, 2, 1} {
		err := chromedp.Do(ctx, func(ctx context.Context, _ *chromedp.Target) (v chromedp.Void, err error) {
			_, err = chromedp.Call(ctx, emulation.SetPageScaleFactor, emulation.SetPageScaleFactorParams{PageScaleFactor: scale})
			return v, err
		})
		if err != nil {
			t.Fatalf("magnifying the page by %v: %v", scale, err)
		}
		if got, want := eval[bool](t, ctx, browserMayScroll), scale > 1; got != want {
			t.Errorf("at scale %v, the browser gets the wheel: %v, want %v", scale, got, want)
		}
	}
}

func TestTheLoaderLinksToTheBookIfTheSiteHasIt(t *testing.T) {
	ctx := browser(t)
	plain, err := page()
	if err != nil {
		t.Fatalf("building testdata/page: %v", err)
	}
	withBook, err := plain.WithManualOnDemand(manualWith("book.html", "<!doctype html>"))
	if err != nil {
		t.Fatalf("adding the book: %v", err)
	}
	const visibleLinks = `[...document.querySelectorAll('#loader a')].filter((a) => a.checkVisibility()).map((a) => a.pathname).join()`
	const book = "/deep/path/manual/book.html"

	stalled := serveUnderPath(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, ".wasm") {
			<-r.Context().Done()
			return
		}
		withBook.ServeHTTP(w, r)
	}))
	t.Cleanup(stalled.CloseClientConnections)
	if err := chromedp.Do(ctx, chromedp.Navigate(stalled.URL+"/deep/path/")); err != nil {
		t.Fatalf("navigating to the page: %v", err)
	}
	expect.Equal(t, "the links while loading", eval[string](t, ctx, visibleLinks), book)

	open(t, ctx, serveUnderPath(t, withBook), "#fail")
	expect.Equal(t, "the links after a failure", eval[string](t, ctx, visibleLinks), book)

	open(t, ctx, serveUnderPath(t, plain), "#fail")
	expect.Equal(t, "the links of a site without the book", eval[string](t, ctx, visibleLinks), "")
}
