package history

import "fmt"

// reading is a set of parser options that selects one interpretation of ambiguous text. Read tries several; see
// ambiguity.go.
type reading struct {
	keyless          bool // operations have no keys and share one value
	saysKeysNone     bool // the text has the line `keys none`; implies keyless
	dropsPunctuation bool // trim punctuation from unquoted keys and values
	widths           widths
	opLimit          int
}

// read parses the lines and validates the resulting history.
func (options reading) read(all []string) (*History, error) {
	h, err := newReader(options).readAll(all)
	if err != nil {
		return nil, err
	}
	if h.Diagram {
		if err := options.checkColumns(h, all); err != nil {
			return nil, err
		}
	}
	if err := checkKeys(h); err != nil {
		return nil, err
	}
	return h, nil
}

func (options reading) try(lines []string) attempt {
	h, err := options.read(lines)
	return attempt{options, h, err}
}

// checkColumns rejects a diagram whose order of operations depends on an editor's character widths.
func (options reading) checkColumns(h *History, all []string) error {
	for _, w := range [...]widths{{tab: 4}, {tab: 2}, {tab: 8, wide: true}} {
		options.widths = w
		other, err := newReader(options).readAll(all)
		if err != nil {
			return err
		}
		for i := range h.Ops {
			for k := range h.Ops {
				if h.Ops[i].precedes(&h.Ops[k]) != other.Ops[i].precedes(&other.Ops[k]) {
					return fmt.Errorf("line %d: the order of %s and %s depends on the width of a tab, a long dash or a wide letter: draw the diagram with spaces and -",
						h.Ops[k].Line, h.describe(i), h.describe(k))
				}
			}
		}
	}
	return nil
}

// countOperations counts the operations that this reading can parse in the first 2*maxOps lines, ignoring errors.
func (options reading) countOperations(all []string) (count int) {
	for _, line := range all[:min(len(all), 2*maxOps)] {
		r := newReader(options)
		_ = r.readLine(statement{1, line}) // operations before an error still count
		count += len(r.history.Ops)
	}
	return count
}
