package script

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestEarlyCheckOfALargeFileAgreesWithTheFullCheck(t *testing.T) {
	head := "servers 3\nat 1s heal\n" + strings.Repeat("#"+strings.Repeat(" ", 1<<10)+"\n", largeFile>>10)
	four := func(c *Config) error { return c.Set("servers", "4") }
	for steps, valid := range map[string]bool{
		"at 2s crash s4":                            true,
		"at 2s add s5;At 3 s: crash S5":             true,
		"at 2s crash s5;At 3 s: crash S1, s9":       false,
		"at 2s crash s9;at 3s crsh s1":              false,
		"at 3s heal;at 2s heal":                     false,
		"at 3s event 9 heal;at 3s event 8 heal":     false,
		"at 2s without unknown-rule":                false,
		"seed 2;future 1":                           false,
		strings.Repeat("at 2s get c9 x;", 12) + "#": false,
	} {
		t.Run(fmt.Sprintf("%.40s", steps), func(t *testing.T) {
			text, known := head+strings.ReplaceAll(steps, ";", "\n"), &Known{Rules: []string{"pre-vote"}}
			whole, want := readLines(Source{Name: "f", Text: text}, nil)
			if want == nil {
				whole.Config.Servers = 4
				want = whole.Check(known)
			}
			sc, got := ParseFor(strings.NewReader(text), "f", known, four)
			expect.Equal(t, "ParseFor's error, compared with the full check's", fmt.Sprint(got), fmt.Sprint(want))
			if (got == nil) != valid {
				t.Fatalf("ParseFor accepts the steps %q for 4 servers: got %t (error %v), want %t", steps, !valid, got, valid)
			}
			if valid && want == nil {
				expect.Equal(t, "the file's servers, which checking for 4 servers must not change", sc.Config.Servers, 3)
				expect.Len(t, "ParseFor's steps", sc.Steps, len(whole.Steps))
			}
		})
	}
}
