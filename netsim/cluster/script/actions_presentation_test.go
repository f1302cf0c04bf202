package script

import (
	"strings"
	"testing"
)

func TestInvalidHideOrPressErrorNamesTheValidInput(t *testing.T) {
	for line, want := range map[string]string{
		"hide":                             "roles, terms, logs and tools, or `none`",
		"hide term":                        "did you mean `terms`?",
		"hide everything":                  "can hide roles, terms, logs and tools, like `hide terms logs`",
		"hide logs none":                   "`none` can't be combined with anything else",
		"hide none logs":                   "`none` can't be combined with anything else",
		"show logs":                        "did you mean `hide`?",
		"press":                            "a label",
		`press " "`:                        "a button needs a label",
		"press " + strings.Repeat("ä", 31): "a label of 31 characters, but a button has room for 30 characters",
		"when s1 leads press Crash S1":     "`press` cannot wait for a fact",
	} {
		if _, err := ParseAction(line); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("ParseAction(%q): got the error %v, want one containing %q", line, err, want)
		}
	}
}
