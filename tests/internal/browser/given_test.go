//go:build slow

package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// paste sends text to the page as if it came from the clipboard.
func (r *rig) paste(text string) {
	r.t.Helper()
	_, err := Eval[bool](r.Page, fmt.Sprintf(`(() => {
		const clipboardData = new DataTransfer();
		clipboardData.setData('text/plain', %q);
		return document.activeElement.dispatchEvent(new ClipboardEvent('paste', {clipboardData, bubbles: true}));
	})()`, text))
	r.ok(err)
}

// wantQuestion waits until the editor's text area has the given text.
func (r *rig) wantQuestion(when, text string) {
	r.t.Helper()
	r.untilEqual("the text area "+when, element("#question")+".value", text)
}

// wantVerdict waits until the editor's verdict contains text.
func (r *rig) wantVerdict(text string) {
	r.t.Helper()
	r.until("the editor says "+text, func() bool { return strings.Contains(r.node("editor/status").Label, text) })
}

// undoInTextArea presses Ctrl+Z.
func (r *rig) undoInTextArea() {
	r.t.Helper()
	r.js(`document.execCommand('undo')`) // a synthetic key has no default action
}

func TestAQuestionIsWrittenInATextArea(t *testing.T) {
	t.Parallel()
	const typed, marked = "1 2 4\n1 2\n1 3", "index:        1 2 3\nS1:           1 2 4\nS2 (crashed): 1 2\nS3:           1 3\n"
	hasFocus := `document.activeElement.id === 'question'`
	r := open(t, View{Width: 1366, Height: 657, Scale: small}, start(quiet))
	r.more("run")
	r.click("button/logs")
	r.untilEqual("the text area has the focus", hasFocus, "true")
	r.ok(r.Key(strings.Split(strings.ReplaceAll(typed, "\n", "\r"), "")...))
	r.wantVerdict("Raft can produce these logs.")

	r.click("editor/state/2")
	r.wantQuestion("after a click on S2", marked)
	r.untilEqual("the text area has the focus after a click", hasFocus, "true")
	r.undoInTextArea()
	r.wantQuestion("after the browser's undo", typed)
	r.until("S2 is a follower again", func() bool { return strings.Contains(r.node("editor/state/2").Label, "follower") })

	r.ok(r.Key(kb.Escape))
	r.until("Escape closes the editor", func() bool { return !r.has("editor/status") })
	r.paste("S1: 1 1 2\nS2: x 1\nS3: 1")
	r.click("editor/unread/2")
	r.ok(r.Key(kb.End, kb.Backspace, kb.Backspace, kb.Backspace, "1"))
	r.wantQuestion("after a correction", "S1: 1 1 2\nS2: 1\nS3: 1")
	r.ok(r.Reload())
	r.wantVerdict("Raft can produce these logs.")
	r.wantQuestion("after a reload", "S1: 1 1 2\nS2: 1\nS3: 1")

	r.click("editor/clear")
	r.wantVerdict("Type or paste")
	r.click("editor/undo")
	r.wantVerdict("Raft can produce these logs.")
	r.ok(r.Key(kb.Tab))
	r.untilEqual("the text area has the focus after Tab", hasFocus, "false")
	r.click("editor/text")
	r.send(chromedp.KeyEvent(kb.Enter, chromedp.KeyModifiers(chromedp.ModifierCtrl)))
	r.state("three logs, with 3 entries on S1", func(s State) bool { return len(s.Servers) == 3 && s.Servers[0].Last == 3 })
	r.untilEqual("the text area is hidden after Start", element("#question")+".hidden", "true")
}

func TestAPhoneShowsItsKeyboardOnlyForTheText(t *testing.T) {
	t.Parallel()
	const history = "c1 0 4 put x 1\nc2 5 6 get x -> 1"
	hasFocus := `document.activeElement.id === 'question'`
	r := open(t, phone, start(quiet))
	r.tap("button/more")
	r.paste("S1: 1 1\nS2: 1\nS3: 1")
	r.tap("editor/index/1")
	r.wantQuestion("after a tap on an index", "index: 1 2\nS1:    1 1\nS2:    1\nS3:    1\ncommitted 1\n")
	r.untilEqual("the text area has the focus after a tap on the picture", hasFocus, "false")
	if picture, text := r.node("editor/picture"), r.node("editor/text"); picture.Y+picture.H > text.Y {
		t.Errorf("the picture ends at y=%v, want it above the text at y=%v", picture.Y+picture.H, text.Y)
	}

	r.paste(history + " oops")
	r.tap("editor/unread/2")
	r.untilEqual("the caret after a tap on an unread line", hasFocus+` && document.activeElement.selectionStart`, "15")
	r.tap("editor/undo")
	r.wantVerdict("Raft can produce these logs.")
	r.tap("editor/clear")
	r.tap("editor/text")
	r.compose(history)
	r.wantVerdict("is linearizable")
}

func TestAPastedQuestionSurvivesAReload(t *testing.T) {
	t.Parallel()
	r := open(t, View{Width: 1366, Height: 657, Scale: small}, start(quiet))
	r.paste("S1 (crashed): 1 1 2\nS2 (crashed): 1 1 2\nS3: 1 1\nS4: 1\nS5: 1\nWer gewinnt?")
	r.click("editor/comment")
	r.click("dialog/ok")
	r.click("cell/3/2")
	r.click("card/explanation")
	r.click("steps/outlook")
	want := r.node("outlook/answer").Label
	r.until("the address names the question", func() bool {
		address, err := Eval[string](r.Page, `location.hash`)
		r.ok(err)
		return strings.Contains(address, "about=safe:2:1")
	})

	r.ok(r.Reload())
	if got := r.node("outlook/answer").Label; got != want {
		t.Errorf("after a reload, the answer is %q, want %q", got, want)
	}
	r.state("S1 and S2 are down in a paused run", func(s State) bool { return !s.Playing && !s.Servers[0].Up && !s.Servers[1].Up })
}

func TestKeysOfOneFrameActInTheirOrder(t *testing.T) {
	t.Parallel()
	r := open(t, View{Width: 1366, Height: 657, Scale: small}, start(quiet))
	// No frame can run during a script. The ! stands for Control and Enter.
	_, err := Eval[bool](r.Page, `[...'@1 1/1/1 3!'].every((c) => {
		const key = '/!'.includes(c) ? 'Enter' : c;
		const code = {'@': 'Digit2', '/': 'Enter', '!': 'Enter', ' ': 'Space'}[c] || 'Digit' + c;
		for (const type of ['keydown', 'keyup']) {
			document.querySelector('canvas').dispatchEvent(new KeyboardEvent(type, {key, code, ctrlKey: c === '!', bubbles: true}));
		}
		return true;
	})`)
	r.ok(err)
	r.state("the logs that were typed in one frame have 2, 1 and 2 entries", func(s State) bool {
		return len(s.Servers) == 3 && s.Servers[0].Last == 2 && s.Servers[1].Last == 1 && s.Servers[2].Last == 2
	})
}
