//go:build !js

package app

import "raftarium/viz/ui"

// characterRepeats recognizes the characters that a held key types. Ebitengine drops the system's repeated key events,
// but passes on their characters, which would otherwise run a command each.
type characterRepeats struct {
	key      ui.Key // the last key that was pressed
	hasTyped bool   // a character has arrived since then, which can be a tick after the key
}

// mark gives each of a tick's repeated characters its key, with Repeat set, as a browser does. wasDown reports whether
// the named key was down at any time during the tick.
func (c *characterRepeats) mark(strokes []stroke, wasDown func(name string) bool) {
	for _, s := range strokes {
		for _, k := range s.keys {
			if !k.Repeat {
				*c = characterRepeats{key: k}
			}
		}
	}

	typedBefore := c.hasTyped
	for i := range strokes {
		s := &strokes[i]
		if len(s.typed) == 0 {
			continue
		}
		c.hasTyped = true
		if typedBefore && len(s.keys) == 0 && c.key.Name != "" && wasDown(c.key.Name) {
			repeated := c.key
			repeated.Repeat = true
			s.keys = []ui.Key{repeated}
		}
	}
}
