package script

import (
	"fmt"
	"strings"
	"testing"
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
		text, known := head+strings.ReplaceAll(steps, ";", "\n"), &Known{Rules: []string{"pre-vote"}}
		whole, want := readLines(Source{Name: "f", Text: text}, nil)
		if want == nil {
			whole.Config.Servers = 4
			want = whole.Check(known)
		}
		sc, got := ParseFor(strings.NewReader(text), "f", known, four)
		if fmt.Sprint(got) != fmt.Sprint(want) || (got == nil) != valid {
			t.Errorf("steps %q: ParseFor's error is %v and the full check's is %v; want them equal, and valid = %t", steps, got, want, valid)
		} else if valid && (sc.Config.Servers != 3 || len(sc.Steps) != len(whole.Steps)) {
			t.Errorf("steps %q: ParseFor gives %d servers and the steps %v, want 3 servers and %d steps", steps, sc.Config.Servers, sc.Steps, len(whole.Steps))
		}
	}
}
