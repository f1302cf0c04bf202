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
	if text := strings.Join(output.Lines, "\n"); len(text) > prints.MaxBytes || !strings.HasSuffix(text, "S1 last") {
		t.Errorf("got %d bytes, want at most %d that end with the last line", len(text), prints.MaxBytes)
	}
}
