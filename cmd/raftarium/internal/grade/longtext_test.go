package grade

import (
	"bytes"
	"encoding/json"
	"testing"

	"raftarium/internal/format/failedtest"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

func TestALongPanicIsShortenedAndKeepsItsLine(t *testing.T) {
	slow.Test(t, "builds a program")
	panics := stand + "\tlong := \"0 \"\n\tfor range 17 {\n\t\tlong += long\n\t}\n\tpanic(\"bad state: \" + long)\n"
	dir := submit(t, "wordy", map[string]int{"01-election": 1}, replace(t, "election.go", stand, panics))
	all := grade(t, Options{Dirs: []string{dir}, Exercises: []string{"01-election"}})

	var file bytes.Buffer
	if err := WriteGradescope(&file, all); err != nil {
		t.Fatalf("writing Gradescope's file: %v", err)
	}
	expect.Contains(t, "Gradescope's file", file.String(), "panic: bad state: 0 0", "0  (election.go:")
	for _, test := range all[0].Tests {
		result, err := json.Marshal(test)
		if err != nil {
			t.Fatalf("encoding the test %s: %v", test.Name, err)
		}
		if size, limit := len(result)+len(test.Details()), 10*failedtest.MaxText; size > limit {
			t.Errorf("the test %s: its JSON and its report have %d bytes, want at most %d", test.Name, size, limit)
		}
	}
}
