package script

import (
	"errors"
	"strings"
	"testing"
)

func TestTextAfterCurrentIsAnErrorInTheFuturesLine(t *testing.T) {
	for _, extra := range []string{"x", "current", "until 2s", `"open`} {
		text := formatLine + "\nfuture 1\nfuture 2 from 1 at 1s current " + extra
		_, err := Parse(strings.NewReader(text), "f")
		if first, ok := errors.AsType[*Error](err); !ok {
			t.Errorf("Parse(%q): got the error %v, want an *Error for the %q after `current`", text, err, extra)
		} else if first.Line != 3 {
			t.Errorf("Parse(%q): the first error is in line %d, want line 3: %v", text, first.Line, err)
		}
	}
}
