package web

import (
	"context"
	"errors"
	"net/http"
	"testing"

	"raftarium/internal/host/webstart"
)

func TestServeEndsWithItsContext(t *testing.T) {
	ln, err := webstart.Listen(t.Context(), "0")
	if err != nil {
		t.Fatalf("listening on port 0: %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- Serve(ctx, ln, testSite(t, "x")) }()
	res, err := http.Get("http://" + ln.Addr().String() + "/")
	if err != nil {
		t.Fatalf("requesting the page before the cancellation: %v", err)
	}
	res.Body.Close()
	cancel()
	if err := <-done; err != nil {
		t.Errorf("Serve returned %v after the cancellation, want nil", err)
	}
	if _, err := http.Get("http://" + ln.Addr().String() + "/"); err == nil {
		t.Error("a request succeeded after Serve had returned, want an error")
	}
}

func TestWithoutADesktopNoBrowserIsOpened(t *testing.T) {
	t.Setenv("DISPLAY", "")
	t.Setenv("WAYLAND_DISPLAY", "")
	t.Setenv("PATH", t.TempDir())
	if err := OpenBrowser(t.Context(), "http://127.0.0.1:1/"); !errors.Is(err, ErrNoBrowser) {
		t.Errorf("with no display and an empty PATH, OpenBrowser returned %v, want %v", err, ErrNoBrowser)
	}
}
