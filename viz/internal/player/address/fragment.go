package address

import "raftarium/internal/format/link"

// maxFragmentBytes limits the URL fragment's length. Longer runs are better saved as files.
const maxFragmentBytes = 32_000

// Fragment encodes l for the address bar, and reports whether its run fits. A long address first loses its reload
// state, so that it opens like a shared link. If it's still too long, the run is left out entirely, so that reloading
// doesn't show a different one.
func Fragment(l link.Start) (text string, fits bool) {
	text = l.Encode()
	if len(text) > maxFragmentBytes {
		l.Reload = link.Reload{}
		text = l.Encode()
	}
	if len(text) > maxFragmentBytes {
		return link.Start{Present: l.Present, Embed: l.Embed}.Encode(), false
	}
	return text, true
}
