package widget

import (
	"strings"
	"testing"
)

func TestAFieldEditsAtItsCaret(t *testing.T) {
	// Each case starts with "aé|c". "all" selects the text, and "+x" types x.
	for keys, want := range map[string]string{
		"+x":                       "aéx|c",
		"Backspace":                "a|c",
		"Delete Delete":            "aé|",
		"ArrowLeft +世":             "a世|éc",
		"Home ArrowLeft Backspace": "|aéc",
		"End ArrowRight":           "aéc|",
		"all +x":                   "x|",
		"all +\x01 Delete":         "|",
		"all ArrowLeft +x":         "x|aéc",
		"all ArrowRight +x":        "aécx|",
	} {
		var f Field
		f.Set("aé", "c")
		for _, key := range strings.Fields(keys) {
			text, types := strings.CutPrefix(key, "+")
			switch {
			case types:
				f.Insert(text)
			case key == "all":
				f.SelectAll()
			default:
				f.Key(key)
			}
		}
		if got := f.Text[:f.Caret()] + "|" + f.Text[f.Caret():]; got != want {
			t.Errorf("%q gives %q, want %q", keys, got, want)
		}
	}
}

func TestAFullFieldKeepsItsTextAndWholeCharacters(t *testing.T) {
	var f Field
	f.Set("", "z")
	f.Insert(strings.Repeat("é", FieldBytes))
	if want := strings.Repeat("é", FieldBytes/2-1) + "z"; f.Text != want {
		t.Errorf("the field holds %q", f.Text)
	}
}
