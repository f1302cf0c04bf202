package cli

import (
	"testing"
)

func TestArgumentsAreQuotedForEachSystemsShell(t *testing.T) {
	for _, c := range []struct{ arg, unix, windows string }{
		{"plain-1.txt", "plain-1.txt", "plain-1.txt"},
		{"5%", "5%", "5%"},
		{"1,4-5", "1,4-5", "1,4-5"},
		{"--seed", "--seed", "--seed"},
		{"-a.txt", "-a.txt", `"-a.txt"`},
		{"Lee,", "Lee,", `"Lee,"`},
		{"a,,b", "a,,b", `"a,,b"`},
		{"", "''", `""`},
		{"two words", "'two words'", `"two words"`},
		{"it's", `'it'\''s'`, `"it's"`},
		{"$(rm)", "'$(rm)'", "'$(rm)'"},
		{"it's $5", `'it'\''s $5'`, "'it''s $5'"},
		{`C:\my labs\`, `'C:\my labs\'`, `"C:\my labs/"`},
	} {
		for system, want := range map[string]string{"linux": c.unix, "windows": c.windows} {
			if got := quoteFor(system, c.arg); got != want {
				t.Errorf("quoteFor(%s, %#q) = %#q, want %#q", system, c.arg, got, want)
			}
		}
	}
}

func TestAWindowsCommandDoesNotBeginWithAQuote(t *testing.T) {
	for path, want := range map[string]string{`.\r.exe`: `.\r.exe`, `C:\Ann Lee\(1)\r.exe`: `C:\Ann" "Lee"\("1")"\r.exe`} {
		if got := quoteProgramFor("windows", path); got != want {
			t.Errorf("the program %s is quoted for Windows as %s, want %s", path, got, want)
		}
	}
}
