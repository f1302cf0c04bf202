//go:build slow

package browser

import (
	"fmt"
	"strings"
	"testing"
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

func TestLogsAreTypedAndPasted(t *testing.T) {
	t.Parallel()
	r := open(t, View{Width: 1366, Height: 657, Scale: small}, start(quiet))
	r.more("run")
	r.click("button/logs")
	r.node("editor/status")
	for _, key := range strings.Split("124\r12\r12\r1\r13\r\r", "") {
		r.ok(r.Key(key))
	}
	r.state("the five typed logs of Figure 8, with 3 entries on S1 and 2 on S5", func(s State) bool { return len(s.Servers) == 5 && s.Servers[0].Last == 3 && s.Servers[4].Last == 2 })
	r.paste("S1: 1 1 2\nS2: 1 1\nS3: 1")
	r.click("dialog/ok")
	r.state("three pasted logs, with 3 entries on S1", func(s State) bool { return len(s.Servers) == 3 && s.Servers[0].Last == 3 })
}

func TestAPastedQuestionSurvivesAReload(t *testing.T) {
	t.Parallel()
	r := open(t, View{Width: 1366, Height: 657, Scale: small}, start(quiet))
	r.paste("S1 (crashed): 1 1 2\nS2 (crashed): 1 1 2\nS3: 1 1\nS4: 1\nS5: 1\nWer gewinnt?")
	r.click("editor/dismiss")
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
	// No frame can run during a script. Control and Z takes the 9 back.
	_, err := Eval[bool](r.Page, `[...'@12/1/139z//'].every((c) => {
		const key = c === '/' ? 'Enter' : c;
		const code = {'@': 'Digit2', '/': 'Enter', z: 'KeyZ'}[c] || 'Digit' + c;
		for (const type of ['keydown', 'keyup']) {
			document.querySelector('canvas').dispatchEvent(new KeyboardEvent(type, {key, code, ctrlKey: c === 'z', bubbles: true}));
		}
		return true;
	})`)
	r.ok(err)
	r.state("the logs 12, 1 and 139, typed in one frame with Ctrl+Z undoing the 9, have 2, 1 and 2 entries", func(s State) bool {
		return len(s.Servers) == 3 && s.Servers[0].Last == 2 && s.Servers[1].Last == 1 && s.Servers[2].Last == 2
	})
}
