package bare

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"raftarium/internal/testutil/testdir"
	"raftarium/tests/builtin"
)

// TestMain lets copies of the test program act as the Explorer, and as the program that it starts.
func TestMain(m *testing.M) {
	switch filepath.Base(os.Args[0]) {
	case "explorer.exe":
		out, err := exec.Command(os.Args[1]).CombinedOutput()
		fmt.Printf("%s, error %v", out, err)
	case "clicked.exe":
		Main(Program{Code: builtin.Code(), Window: func(context.Context, Opening) error {
			fmt.Print("the window is open")
			return nil
		}})
	default:
		m.Run()
	}
}

func TestADoubleClickOpensTheWindow(t *testing.T) {
	explorer := testdir.CopyOfProgram(t, "explorer")
	got, err := exec.CommandContext(t.Context(), explorer, testdir.CopyOfProgram(t, "clicked")).CombinedOutput()
	if want := "the window is open, error <nil>"; string(got) != want {
		t.Errorf("a fake explorer.exe started the program, and reports its output and error as %q (its own error: %v), want %q", got, err, want)
	}
}
