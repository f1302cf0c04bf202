package prints_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/tests/exercises/internal/prints"
)

func TestOnlyTheLastPrintsAreKept(t *testing.T) {
	var output prints.Collector
	prints.Mark(&output, "S1")
	fmt.Fprintln(&output, strings.Repeat("x", prints.MaxBytes)+"\nlast")
	text := strings.Join(output.Lines, "\n")
	if len(text) > prints.MaxBytes {
		t.Errorf("after an oversized print, the collector kept %d bytes, want at most MaxBytes (%d)", len(text), prints.MaxBytes)
	}
	if want := "S1 last"; !strings.HasSuffix(text, want) {
		t.Errorf("the kept text ends with %q, want the newest line with its server's mark, %q", text[max(0, len(text)-20):], want)
	}
}
