package shell

// toast is the answer to the last command. For a moment, it takes the place of the sentence.
type toast struct {
	Text string
	Line string // the action line, "" if there is none
	Bad  bool   // it reports an error
	Undo int    // the number of actions that its button undoes
	swap *run   // the run to go back to, nil if there is none
	left int    // ticks until it disappears
	key  string // toasts of the same slider replace each other and are undone together
	// silent leaves the text to screen readers, because the sentence describes the action.
	silent bool
}

// toastTicks is the time for which a toast is shown, in ticks.
const toastTicks = 6 * TicksPerSecond

// say shows a toast without an undo.
func (m *model) say(text string, bad bool) {
	m.toast = &toast{Text: text, Bad: bad, left: toastTicks}
}

// ageToast counts one tick of the toast, and reports whether it has disappeared.
func (m *model) ageToast() bool {
	if m.toast == nil {
		return false
	}
	m.toast.left--
	if m.toast.left > 0 {
		return false
	}
	m.toast = nil
	return true
}

// Say shows a sentence, such as the reason why an action is impossible now.
type Say struct{ Text string }

func (i Say) apply(m *model) { m.say(i.Text, false) }

// speaks reports whether the headline shows the text. Undo stays longer, and so does an error.
func (t *toast) speaks() bool { return t != nil && !t.silent && (t.Bad || t.left > toastTicks/2) }
