//go:build !js && !noweb

package opening

import (
	"os"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
)

func TestTheWindowPrefersAFileToALessonOfTheSameName(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("lesson-2", []byte("# Mine\nseed 2"), 0o644); err != nil {
		t.Fatalf("writing the file that shadows a lesson: %v", err)
	}
	if o, err := Resolve(t.Context(), clitest.Program(), Options{Scenario: "Lesson-1"}, cli.Streams{}); err != nil || o.Address != "open=lesson-1" {
		t.Errorf("Lesson-1, which no file shadows: got the address %q and the error %v, want open=lesson-1", o.Address, err)
	}
	o, err := Resolve(t.Context(), clitest.Program(), Options{Scenario: "lesson-2"}, cli.Streams{})
	if err != nil {
		t.Fatalf("opening the file lesson-2: %v", err)
	}
	if expect.Equal(t, "the built-in address that opens despite the local file lesson-2", o.Address, "") {
		expect.Equal(t, "the scenario of the file lesson-2", o.Scenario.Source.Text, "# Mine\nseed 2")
	}
}

func TestAtZeroReachesTheVisualizerForEachKindOfArgument(t *testing.T) {
	const saved = "servers 3\nfor 5s\n# position: at=2s event=50\n"
	inFolderWith(t, map[string]string{"saved.txt": saved})
	address := "#" + link.Start{Scenario: saved, At: time.Second}.Encode()
	for _, argument := range []string{"", "saved.txt", "lesson-1", address, "#at=3s"} {
		o, err := ForWindow(t.Context(), clitest.Program(), Options{Scenario: argument, At: "0s"}, cli.Streams{Err: t.Output()})
		expect.Equal(t, argument+": the error", err, nil)
		expect.Equal(t, argument+": AtZero", o.AtZero, true)
		if o.Address != "" {
			expect.Contains(t, argument+": the address", o.Address, "at=0s")
		}
	}
}
