package shell

import (
	"strconv"
	"strings"

	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/widget"
)

// This file has the dialogs that ask for one line of text: an action, a seed, a time or the name of a future. They
// share model.field. After a problem, the dialog stays open and shows the problem with the field.

// form is a dialog with one text field.
type form struct {
	prompt  *dialog.Prompt      // nil if the dialog draws its field itself
	mode    string              // the keyboard of a phone, as a value of HTML's inputmode
	initial func(*model) string // the selected text at the start; nil is ""
	// submit acts on the text. It returns the problem with it, or "" to close the dialog.
	submit func(m *model, text string) (problem string)
}

// maxField is the size limit of the text in a field, in bytes.
const maxField = widget.FieldBytes

// fieldID is the node of the text field of a dialog.
const fieldID = dialog.FieldID

// submit submits the text of the open field.
func (m *model) submit() {
	open := m.screen.Dialog()
	if f := dialogKinds[open].form; f != nil {
		m.field.Error = f.submit(m, strings.TrimSpace(m.field.Text))
		if m.field.Error != "" {
			return
		}
	}
	if m.screen.Dialog() == open { // the form may have opened another dialog
		m.screen.CloseDialog()
	}
}

func (m *model) dialogHasField() bool { return dialogKinds[m.screen.Dialog()].form != nil }

// problem returns the text of an error, or "" for nil.
func problem(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

var actionForm = form{
	prompt: &dialog.ActionPrompt,
	mode:   "text",
	submit: func(m *model, text string) string {
		if text == "" {
			return ""
		}
		return problem(m.actLine(text))
	},
}

var seedForm = form{
	prompt:  &dialog.SeedPrompt,
	mode:    "numeric",
	initial: func(m *model) string { return strconv.FormatUint(m.view.Seed, 10) },
	submit: func(m *model, text string) string {
		seed, err := strconv.ParseUint(text, 10, 64)
		if err != nil {
			return "A seed is a whole number from 0 to 18446744073709551615."
		}
		newSeed{seed}.apply(m)
		return ""
	},
}

var timeForm = form{
	prompt: &dialog.TimePrompt,
	mode:   "text",
	submit: func(m *model, text string) string {
		to, err := parseInstant(text)
		if err == nil {
			m.visit(to)
		}
		return problem(err)
	},
}

// parseInstant returns the intent that goes to a typed time or event.
func parseInstant(text string) (widget.Visit, error) {
	to, err := dialog.ParseInstant(text)
	return widget.Visit{Event: to.Event, At: to.At}, err
}

var renameForm = form{
	prompt: &dialog.FutureNamePrompt,
	mode:   "text",
	submit: func(m *model, text string) string {
		err := m.travel.Rename(m.renamed, text)
		if err == nil {
			m.userChanges++
			m.screen.ShowDialog(onscreen.DialogFutures)
		}
		return problem(err)
	},
}
