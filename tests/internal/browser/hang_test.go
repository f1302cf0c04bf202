//go:build slow

package browser

import (
	"context"
	"errors"
	"testing"
	"time"
)

// TestAPageThatHangsIsGivenUp checks that a page without an answer does not block all tests.
func TestAPageThatHangsIsGivenUp(t *testing.T) {
	r := open(t, desk, "")
	r.timeout = time.Millisecond
	if _, err := Eval[bool](r.Page, `new Promise(() => {})`); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("a promise that nobody keeps ends with %v", err)
	}
	r.timeout = stepTimeout
	r.ok(r.Frames(1))
}
