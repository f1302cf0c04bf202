package history

import "fmt"

// reading is one way to understand a text. Read tries several, because "Rab" can be a read of the value
// ab or of the key a, and the full stop in "1." can belong to the value or to a sentence.
type reading struct {
	keyless          bool // all operations use one value, and name no key
	saysKeysNone     bool // the text has the line `keys none`; implies keyless
	dropsPunctuation bool // at the ends of unquoted keys and values
	assignsBelow     bool // a line such as "x = 0" is the initial state even below the operations
	widths           widths
	opLimit          int // the maximum number of operations
}

// read returns the history in the lines. It reads them one by one, and then checks the history as a whole.
func (how reading) read(all []string) (*History, error) {
	h, err := newReader(how).readAll(all)
	if err != nil {
		return nil, err
	}
	if h.Diagram {
		if err := how.checkColumns(h, all); err != nil {
			return nil, err
		}
	}
	if err := checkKeys(h); err != nil {
		return nil, err
	}
	if err := completeInitial(h); err != nil {
		return nil, err
	}
	return h, nil
}

func (how reading) try(lines []string) attempt {
	h, err := how.read(lines)
	return attempt{how, h, err}
}

// checkColumns refuses a diagram in which the order of two operations depends on the editor.
func (how reading) checkColumns(h *History, all []string) error {
	for _, w := range [...]widths{{tab: 4}, {tab: 2}, {tab: 8, wide: true}} {
		how.widths = w
		other, err := newReader(how).readAll(all)
		if err != nil {
			return err
		}
		for i := range h.Ops {
			for k := range h.Ops {
				if h.Ops[i].precedes(&h.Ops[k]) != other.Ops[i].precedes(&other.Ops[k]) {
					return fmt.Errorf("line %d: the order of %s and %s depends on the width of a tab, a long dash or a wide letter: draw the diagram with spaces and -",
						h.Ops[k].Line, h.name(i), h.name(k))
				}
			}
		}
	}
	return nil
}

// countOperations returns the number of operations that a reading understands, in lines with mistakes too.
func (how reading) countOperations(all []string) (count int) {
	for _, line := range all[:min(len(all), 2*maxOps)] {
		r := newReader(how)
		_ = r.readLine(1, line) // the operations before a mistake count
		count += len(r.history.Ops)
	}
	return count
}
