package app

import (
	"errors"
	"syscall/js"

	"raftarium/viz/app/shell"
)

// In a browser, the user opens a scenario file through the browser's own dialog. That takes three steps:
// the shell calls Choose, the browser reads the chosen file in the background, and the shell collects it
// with Chosen in a later tick.

// fileDialog is the file dialog of the page. The browser opens it for an input element,
// which need not be in the document.
var fileDialog struct {
	input  js.Value
	chosen []shell.File // the files that are read, and that the shell has not collected
}

// Choose opens the file dialog. A browser allows that only soon after a click or a key.
func (h *pageHost) Choose() {
	d := &fileDialog
	if d.input.IsUndefined() {
		d.input = js.Global().Get("document").Call("createElement", "input")
		d.input.Set("type", "file")
		d.input.Set("accept", ".txt,.raft,text/plain")
		d.input.Call("addEventListener", "change", h.callback(func(js.Value, []js.Value) any {
			if file := d.input.Get("files").Call("item", 0); file.Truthy() {
				h.readChosen(file)
			}
			return nil
		}))
	}
	d.input.Set("value", "") // otherwise choosing the same file again is no change
	h.call("choose", d.input)
}

// readChosen reads a File of the browser, asynchronously.
func (h *pageHost) readChosen(file js.Value) {
	name := file.Get("name").String()
	if file.Get("size").Float() > maxFile {
		fileDialog.chosen = append(fileDialog.chosen, shell.File{Name: name, Err: errTooLarge})
		return
	}

	// The promise calls only one of the two functions, which must release both.
	var done, failed js.Func
	finish := func(f shell.File) any {
		done.Release()
		failed.Release()
		fileDialog.chosen = append(fileDialog.chosen, f)
		return nil
	}
	done = h.callback(func(_ js.Value, args []js.Value) any {
		bytes := js.Global().Get("Uint8Array").New(args[0])
		data := make([]byte, bytes.Length())
		js.CopyBytesToGo(data, bytes)
		return finish(shell.File{Name: name, Text: string(data)})
	})
	failed = h.callback(func(js.Value, []js.Value) any {
		return finish(shell.File{Name: name, Err: errors.New("the browser cannot read it")})
	})
	file.Call("arrayBuffer").Call("then", done, failed) // "text" would assume UTF-8
}

// Chosen returns the chosen file, once.
func (h *pageHost) Chosen() (f shell.File, ok bool) {
	if len(fileDialog.chosen) == 0 {
		return f, false
	}
	f = fileDialog.chosen[0]
	fileDialog.chosen = fileDialog.chosen[1:]
	return f, true
}
