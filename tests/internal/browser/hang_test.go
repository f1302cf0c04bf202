//go:build slow

package browser

import (
	"context"
	"errors"
	"testing"
	"time"
)

// TestEvalTimesOutOnAPageThatHangs checks that a page without an answer does not block all tests.
func TestEvalTimesOutOnAPageThatHangs(t *testing.T) {
	t.Parallel()
	r := openTab(t, desk)
	r.timeout = time.Millisecond
	if _, err := Eval[bool](r.Page, `new Promise(() => {})`); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("a promise that never resolves gives the error %v, want %v", err, context.DeadlineExceeded)
	}
	r.timeout = stepTimeout
	if err := r.Frames(1); err != nil {
		t.Errorf("waiting for a frame after the timeout: %v, want the page still usable", err)
	}
}
