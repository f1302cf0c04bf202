package shell

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/scene"
)

// A phone shows its keyboard only if the page knows about the field when the finger is lifted,
// which is before the dialog opens.
func TestAPhoneIsToldOfAFieldBeforeItOpens(t *testing.T) {
	r := open(t, phone).lead()
	at := func(id string) string { return r.TextAt(r.node(id).Rect.Center()) }
	expect.Equal(t, "the keyboard for Play", at("button/play"), "")
	command, seed := at(r.more("button/command")), at(r.more("button/seed"))
	expect.Equal(t, "the keyboard for the action line", command, "text")
	expect.Equal(t, "the keyboard for the seed", seed, "numeric")
	expect.Equal(t, "the keyboard outside the window", r.TextAt(draw.Point{X: -1, Y: -1}), "")
	if _, ok := r.Typing(); ok {
		t.Error("a field is open before the tap, want none")
	}
	r.tapOn("button/seed")
	f, ok := r.Typing()
	expect.Equal(t, "after a tap on the seed: a field is open", ok, true)
	expect.Equal(t, "the seed field's mode", f.Mode, "numeric")
	expect.Equal(t, "the seed field's label", f.Label, "Seed")
	if f.Selection == "" {
		t.Error("the field is empty, want the current seed")
	}
	expect.Equal(t, "the text after the caret", f.After, "")
	expect.Equal(t, "the keyboard for the field", at("field"), "numeric")
	if f.Rect.Y > r.size.Y/2 {
		t.Errorf("the field is at y=%v, want at most %v, clear of a phone's keyboard", f.Rect.Y, r.size.Y/2)
	}
	r.Leave()
	r.tick(1)
	_, ok = r.Typing()
	expect.Equal(t, "after Leave: a field is open", ok, false)
	expect.Equal(t, "after Leave: the open dialog", nameOf(r.screen.Dialog()), nameOf(onscreen.NoDialog))

	// While a menu is open, a tap beside it closes it and does nothing else.
	r.more("button/seed")
	r.Apply(showMenu{menu: popup.Menu{Of: scene.ThingServer(1), At: draw.Point{X: 10, Y: 60}}})
	r.tick(1)
	expect.Equal(t, "the keyboard for a button behind a menu", at("button/seed"), "")
}

func TestPhoneKeyboardInputArrives(t *testing.T) {
	r := open(t, phone).lead()
	r.Type("crash s1", "")
	r.Enter()
	r.wantActions() // no field is open
	r.Apply(showDialog{onscreen.DialogCommand})
	r.tick(1)
	r.Type("cra", "s2\n")
	f, _ := r.Typing()
	expect.Equal(t, "the text before the caret", f.Before, "cra")
	expect.Equal(t, "the text after the caret", f.After, "s2")
	r.Type("crash ", "s2")
	r.Enter()
	r.tick(1)
	r.wantActions("crash s2")
	expect.Equal(t, "after Enter: the open dialog", nameOf(r.screen.Dialog()), nameOf(onscreen.NoDialog))
	r.Apply(showDialog{onscreen.DialogCommand})
	r.tick(1)
	r.Type(strings.Repeat("\u00e9", maxFieldBytes), strings.Repeat("x", maxFieldBytes))
	if n := len(r.field.Text); n > maxFieldBytes {
		t.Errorf("after overlong input, the field holds %d bytes, want at most %d", n, maxFieldBytes)
	}
	// The keyboard types at the caret.
	r.Type("he", "l")
	r.typeText("x")
	expect.Equal(t, "after typing x between \"he\" and \"l\": the field's text", r.field.Text, "hexl")
	expect.Equal(t, "after typing x between \"he\" and \"l\": the caret", r.field.Caret(), 3)
}

func TestTabAndEnterFollowTheFocusInEachDialogWithAField(t *testing.T) {
	for d, kind := range dialogKinds {
		if kind.form == nil || kind.draw != nil {
			continue
		}
		for _, opener := range []string{"", "button/more"} {
			t.Run(fmt.Sprintf("%s opened from %q", nameOf(onscreen.Dialog(d)), opener), func(t *testing.T) {
				r := open(t, laptop).lead()
				r.renamed = r.travel.Current()
				r.focus = opener
				r.Apply(showDialog{onscreen.Dialog(d)})
				r.tick(1)
				r.Type("crash s1", "")
				for _, step := range [][2]string{
					{"Tab", "dialog/ok"}, {"Shift+Tab", fieldID}, {"Shift+Tab", "dialog/close"},
					{"Tab", fieldID}, {"Tab", "dialog/ok"}, {"Tab", "dialog/close"},
				} {
					r.key(step[0])
					if r.focus != step[1] {
						t.Errorf("%s moves the focus to %q, want %q", step[0], r.focus, step[1])
					}
				}
				r.key("Enter")
				r.wantActions()
				if r.screen.Dialog() != onscreen.NoDialog {
					t.Error("Enter on Close leaves the dialog open, want it closed")
				}
			})
		}
	}
}

func TestEnterSubmitsTheTextThatWasJustTyped(t *testing.T) {
	for _, focus := range []string{"button/more", "dialog/close", "dialog/ok"} {
		t.Run("focus on "+focus, func(t *testing.T) {
			r := open(t, laptop).lead()
			r.Apply(showDialog{onscreen.DialogCommand})
			r.tick(1)
			r.focus = focus
			r.typeText("crash")
			r.Type("crash s1", "")
			r.key("Enter")
			r.wantActions("crash s1")
		})
	}
}

func TestShiftSelectsAPartOfAField(t *testing.T) {
	for _, c := range []struct{ keys, want string }{
		{"Shift+ArrowLeft Shift+ArrowLeft", "crash x"},
		{"Shift+ArrowLeft Shift+ArrowLeft Shift+ArrowRight", "crash éx"},
		{"Home Shift+ArrowRight Delete", "xrash é1"},
		{"ArrowLeft Shift+Home Backspace", "x1"},
		{"ArrowLeft ArrowLeft Shift+End", "crash x"},
		{"Shift+ArrowLeft Shift+ArrowLeft ArrowRight", "crash é1x"},
		{"Home Shift+End ArrowLeft", "xcrash é1"},
		{"Shift+Backspace", "crash éx"},
	} {
		r := open(t, laptop)
		r.Apply(showDialog{onscreen.DialogCommand})
		r.Type("crash é1", "")
		for key := range strings.FieldsSeq(c.keys) {
			r.key(key)
		}
		r.typeText("x")
		if r.field.Text != c.want {
			t.Errorf("in the text \"crash é1\", pressing %s and typing x gives %q, want %q", c.keys, r.field.Text, c.want)
		}
	}
}

func TestTypingReplacesThePrefilledTextOfEachDialog(t *testing.T) {
	for d, kind := range dialogKinds {
		if kind.form == nil {
			continue
		}
		r := open(t, laptop)
		r.Apply(showDialog{onscreen.Dialog(d)})
		r.typeText("7")
		expect.Equal(t, fmt.Sprintf("%v: the field's text after typing 7", nameOf(onscreen.Dialog(d))), r.field.Text, "7")
	}
}
