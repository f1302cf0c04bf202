package root

import (
	"context"
	"os"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
)

func TestBuiltInScenariosRunByNameUnlessAFileShadowsThem(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"figure8.txt", "figure8", "docs/scenarios/figure8.txt", `.\Figure8.TXT`} {
		r := clitest.Invoke(t, "", "run", name, "--for", "1s")
		r.WantStatus(cli.StatusOK)
		r.WantInStdout("seed 8:")
	}
	if err := os.WriteFile("figure8.txt", []byte("seed 77\n"), 0o600); err != nil {
		t.Fatalf("writing the file that shadows figure8: %v", err)
	}
	clitest.Invoke(t, "", "run", "figure8.txt", "--for", "1s").WantInStdout("seed 77:")
	r := clitest.Invoke(t, "", "run", "figur8.txt")
	r.WantStatus(cli.StatusMisuse)
	r.WantInStderr(`did you mean "figure8.txt"`)
}

func TestHelpNamesOnlyBuiltInScenarioFiles(t *testing.T) {
	for _, help := range [][]string{{"--help"}, {"run", "--help"}, {"web", "--help"}} {
		_, text, _ := clitest.Execute(t.Context(), clitest.Program(), "", false, help...)
		for word := range strings.FieldsSeq(text) {
			if _, ok := scenarios.Find(word); strings.HasSuffix(word, ".txt") && !ok {
				t.Errorf("%v names %s, want only built-in scenarios", help, word)
			}
		}
	}
}

func TestFlagsAreReadAsPeopleTypeThem(t *testing.T) {
	p := clitest.Program()
	var got cli.Opening
	p.Window = func(_ context.Context, o cli.Opening) error { got = o; return nil }
	clitest.InvokeWith(t.Context(), t, p, "", "figure8.txt", "—at", "1,5 s").WantStatus(cli.StatusOK)
	expect.Equal(t, "the time of —at 1,5 s", got.At, 1500*time.Millisecond)
	_, want, _ := clitest.Execute(t.Context(), p, "", false, "run", "--for", "3s", "--latency", "8ms..16ms", "--loss", "0.5%", "--faults", "crash,pause", "--json")
	_, same, stderr := clitest.Execute(t.Context(), p, "", false, "run", "–for", "3 s", "--Latency", "8 - 16 ms", "--LOSS=0,5 %", "--faults", "Crash; pause", "——json")
	digest := func(text string) string {
		_, rest, _ := strings.Cut(text, `"digest"`)
		return rest
	}
	if digest(want) == "" {
		t.Fatalf("setup: the run with well-formed flags prints no digest:\n%s", want)
	}
	if digest(same) != digest(want) {
		t.Errorf("loosely typed flags give\n%s%s\nwant the same digest as with well-formed flags:\n%s", same, stderr, want)
	}
}

func TestAnUnknownFlagGetsOurEquivalentSuggested(t *testing.T) {
	for args, want := range map[string]string{
		"hunt --seed 42":     "use `--from N --seeds 1`",
		"web --port 8080":    "use `--addr 127.0.0.1:8080`",
		"run --timeout 5s":   "use `--for`, the length of a run, or `--election`",
		"run --duration 5s":  "use `--for`",
		"run --nodes 5":      "use `--servers`",
		"hunt --workers 2":   "use `--jobs`",
		"run --sede 5":       "did you mean --seed?",
		"run --loss 0.05":    "for the fraction 0.05, write `5%`",
		"hunt --latency 5ms": "chooses that setting randomly for each seed",
	} {
		r := clitest.Invoke(t, "", strings.Fields(args)...)
		r.WantStatus(cli.StatusMisuse)
		r.WantInStderr(want)
	}
}

func TestTheVersionCommandMatchesTheVersionFlag(t *testing.T) {
	r := clitest.Invoke(t, "", "version")
	r.WantStatus(cli.StatusOK)
	expect.Equal(t, "version prints something", r.Stdout != "", true)
	expect.Equal(t, "the output of version, compared with --version", r.Stdout, clitest.Invoke(t, "", "--version").Stdout)
}
