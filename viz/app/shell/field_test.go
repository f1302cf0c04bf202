package shell

import (
	"strings"
	"testing"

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
	if got := at("button/play"); got != "" {
		t.Errorf("Play asks for the keyboard %q", got)
	}
	if command, seed := at(r.more("button/command")), at(r.more("button/seed")); command != "text" || seed != "numeric" {
		t.Errorf("the keyboards of the two buttons are %q and %q", command, seed)
	}
	if got := r.TextAt(draw.Point{X: -1, Y: -1}); got != "" {
		t.Errorf("outside is the keyboard %q", got)
	}
	if _, ok := r.Typing(); ok {
		t.Error("a field is open before the tap")
	}
	r.tapOn("button/seed")
	f, ok := r.Typing()
	if !ok || f.Mode != "numeric" || f.Label != "Seed" || f.Before == "" || f.After != "" || at("field") != "numeric" {
		t.Errorf("the field is %+v, %v", f, ok)
	}
	if f.Rect.Y > r.size.Y/2 {
		t.Errorf("the field lies at %v, where a phone's keyboard covers it", f.Rect)
	}
	r.Leave()
	r.tick(1)
	if _, ok := r.Typing(); ok || r.screen.Dialog() != onscreen.NoDialog {
		t.Error("the field is still open after it was left")
	}

	// While a menu is open, a tap beside it closes it and does nothing else.
	r.Apply(showMenu{menu: popup.Menu{Of: scene.ThingServer(1), At: draw.Point{X: 10, Y: 60}}})
	r.tick(1)
	if got := at("button/seed"); got != "" {
		t.Errorf("behind a menu is the keyboard %q", got)
	}
}

func TestPhoneKeyboardInputArrives(t *testing.T) {
	r := open(t, phone).lead()
	r.Type("crash s1", "")
	r.Enter()
	r.did() // no field is open
	r.Apply(showDialog{onscreen.DialogCommand})
	r.tick(1)
	r.Type("cra", "s2\n")
	if f, _ := r.Typing(); f.Before != "cra" || f.After != "s2" {
		t.Errorf("the field holds %+v", f)
	}
	r.Type("crash ", "s2")
	r.Enter()
	r.tick(1)
	r.did("crash s2")
	if r.screen.Dialog() != onscreen.NoDialog {
		t.Error("the dialog is still open")
	}
	r.Apply(showDialog{onscreen.DialogCommand})
	r.tick(1)
	r.Type(strings.Repeat("\u00e9", maxFieldBytes), strings.Repeat("x", maxFieldBytes))
	if n := len(r.field.Text); n > maxFieldBytes {
		t.Errorf("the field takes %d bytes, more than %d", n, maxFieldBytes)
	}
	// The keyboard types at the caret.
	r.Type("he", "l")
	r.typeText("x")
	if r.field.Text != "hexl" || r.field.Caret() != 3 {
		t.Errorf("the field holds %q with the caret at %d", r.field.Text, r.field.Caret())
	}
}

func TestTabAndEnterFollowTheFocusInEachDialogWithAField(t *testing.T) {
	for d, kind := range dialogKinds {
		if kind.form == nil || kind.draw != nil {
			continue
		}
		for _, opener := range []string{"", "button/more"} {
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
					t.Errorf("%s: %s leads to %q, want %q", kind.form.prompt.Title, step[0], r.focus, step[1])
				}
			}
			r.key("Enter")
			r.did()
			if r.screen.Dialog() != onscreen.NoDialog {
				t.Errorf("%s: Enter on Close leaves the dialog open", kind.form.prompt.Title)
			}
		}
	}
}

func TestEnterSubmitsTheTextThatWasJustTyped(t *testing.T) {
	for _, focus := range []string{"button/more", "dialog/close", "dialog/ok"} {
		r := open(t, laptop).lead()
		r.Apply(showDialog{onscreen.DialogCommand})
		r.tick(1)
		r.focus = focus
		r.typeText("crash")
		r.Type("crash s1", "")
		r.key("Enter")
		r.did("crash s1")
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
			t.Errorf("%s and x give %q, want %q", c.keys, r.field.Text, c.want)
		}
	}
}

func TestTypingReplacesTheProposalOfEachDialog(t *testing.T) {
	for d, kind := range dialogKinds {
		if kind.form == nil {
			continue
		}
		r := open(t, laptop)
		r.Apply(showDialog{onscreen.Dialog(d)})
		r.typeText("7")
		if r.field.Text != "7" {
			t.Errorf("dialog %d has the text %q", d, r.field.Text)
		}
	}
}
