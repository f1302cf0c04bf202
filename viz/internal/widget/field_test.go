package widget

import (
	"math/rand/v2"
	"slices"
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
			t.Errorf("the keys %q turn aé|c (| is the caret, +x types x, all selects the text) into %q, want %q", keys, got, want)
		}
	}
}

func TestAFullFieldKeepsItsTextAndWholeCharacters(t *testing.T) {
	var f Field
	f.Set("", "z")
	f.Insert(strings.Repeat("é", FieldBytes))
	if want := strings.Repeat("é", FieldBytes/2-1) + "z"; f.Text != want {
		t.Errorf("after inserting too many é before z, the field holds %d é and %q, ending in %q, want %d é and then z",
			strings.Count(f.Text, "é"), strings.ReplaceAll(f.Text, "é", ""), f.Text[max(len(f.Text)-3, 0):], FieldBytes/2-1)
	}
}

// characters are single characters for a reader, and stay so next to each other.
var characters = []string{
	"a", "é", "世",
	"e\u0301",              // a letter with an accent
	"\u1112\u1161\u11ab",   // a Hangul syllable from its letters
	"\u0915\u093f",         // a Devanagari consonant with a vowel sign
	"\U0001F1E9\U0001F1EA", // a flag
	"\U0001F44D\U0001F3FD", // an emoji with a skin tone
	"\U0001F469\u200d\U0001F469\u200d\U0001F467", // a family
	"1\ufe0f\u20e3", // a keycap
	"\U0001F3F4\U000E0067\U000E0062\U000E0073\U000E0063\U000E0074\U000E007F", // the flag of a region
}

func TestKeysTreatACombinedCharacterAsOne(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		var text []string
		for range 6 {
			text = append(text, characters[random.IntN(len(characters))])
		}
		at := 1 + random.IntN(len(text)-1)
		part := func(from, to int) string { return strings.Join(text[from:to], "") }
		end := len(text)
		for keys, want := range map[string]string{
			"ArrowLeft":               part(0, at-1) + "|" + part(at-1, end),
			"ArrowRight":              part(0, at+1) + "|" + part(at+1, end),
			"Backspace":               part(0, at-1) + "|" + part(at, end),
			"Delete":                  part(0, at) + "|" + part(at+1, end),
			"Shift+ArrowLeft Delete":  part(0, at-1) + "|" + part(at, end),
			"Shift+ArrowRight Delete": part(0, at) + "|" + part(at+1, end),
		} {
			var f Field
			f.Set(part(0, at), part(at, end))
			for key := range strings.FieldsSeq(keys) {
				if name, shift := strings.CutPrefix(key, "Shift+"); shift {
					f.ShiftKey(name)
				} else {
					f.Key(name)
				}
			}
			if got := f.Text[:f.Caret()] + "|" + f.Text[f.Caret():]; got != want {
				t.Fatalf("pressing %s with the caret (|) after character %d of %+q:\n got %+q\nwant %+q", keys, at, text, got, want)
			}
		}
	}
}

func TestAMultilineFieldMovesBetweenLines(t *testing.T) {
	// Each case starts with "aé|c/d/efgh", where a slash is a line break.
	for keys, want := range map[string]string{
		"ArrowDown":                     "aéc/d|/efgh",
		"ArrowDown ArrowDown":           "aéc/d/e|fgh",
		"ArrowUp":                       "|aéc/d/efgh",
		"ArrowDown ArrowDown ArrowDown": "aéc/d/efgh|",
		"End ArrowRight":                "aéc/|d/efgh",
		"ArrowDown Home Backspace":      "aéc|d/efgh",
		"End Delete ArrowDown":          "aécd/efg|h",
	} {
		f := Field{Multiline: true}
		f.Set("aé", "c\nd\nefgh")
		for _, key := range strings.Fields(keys) {
			f.Key(key)
		}
		got := strings.ReplaceAll(f.Text[:f.Caret()]+"|"+f.Text[f.Caret():], "\n", "/")
		if got != want {
			t.Errorf("after the keys %q, the field has %q, want %q", keys, got, want)
		}
	}
}

func TestUndoTakesBackALineOfTypingAtATime(t *testing.T) {
	f := Field{Multiline: true}
	for _, r := range "1 1\n2" {
		f.Insert(string(r))
	}
	f.SelectAll()
	f.Insert("a\tb\r\nc")

	var got []string
	for ; f.CanUndo(); f.Undo() {
		got = append(got, f.Text)
	}
	want := []string{"a\tb\nc", "1 1\n2", "1 1\n", "1 1"}
	if !slices.Equal(got, want) || f.Text != "" {
		t.Errorf("Undo goes through %q and ends with %q, want %q and an empty field", got, f.Text, want)
	}
}

func TestAMultilineFieldInsertsAllOfATextOrNothing(t *testing.T) {
	f := Field{Multiline: true, Text: "1"}
	f.Insert(strings.Repeat("1", MultilineBytes))
	if f.Text != "1" || f.Error == "" {
		t.Errorf("after too long a text, the field has %d bytes and the error %q, want 1 byte and an error", len(f.Text), f.Error)
	}
}
