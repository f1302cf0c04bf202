package script

import (
	"errors"
	"strings"
	"testing"
)

func TestAnInvalidFutureDoesNotBecomeCurrent(t *testing.T) {
	for _, extra := range []string{"x", "current", "until 2s", `"open`} {
		text := formatLine + "\nfuture 1\nfuture 2 from 1 at 1s current " + extra
		_, err := Parse(strings.NewReader(text), "f")
		if first, ok := errors.AsType[*Error](err); !ok || first.Line != 3 {
			t.Errorf("%q after `current`: got %v, want an error in line 3", extra, err)
		}
	}
}
