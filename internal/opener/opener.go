// Package opener recognises the text that a user asks the visualizer to open. The command line and the visualizer share
// it, so a text means the same whether it's named as a file, dropped, chosen from a list or pasted.
//
// It only looks at the text. It never reads a file that the text names, or contacts a link's host.
package opener

import (
	"errors"
	"slices"
	"strings"

	"raftarium/netsim/cluster/history"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/script/plain"
	"raftarium/web/link"
)

// IsHistory reports whether text is meant as a history of client operations, to be checked for linearizability.
// Scenarios and recordings never are, whatever their notes contain.
func IsHistory(text string) bool {
	return !recording.Is(text) && history.Is(text) && !isScenario(text)
}

func isScenario(text string) bool {
	_, err := script.Parse(strings.NewReader(text), "")
	return err == nil
}

// AddressInFile is like [Address], but for a file's contents. There, a line that starts with "#" is a comment.
func AddressInFile(text string) (address string, ok bool) {
	address, ok = Address(text)
	return address, ok && !strings.HasPrefix(address, "#")
}

// Address returns the link that text consists of. That may be a whole URL, just its fragment, or an Internet shortcut
// (a .url file). Address removes the quotes, angle brackets and line breaks that terminals and email programs add.
func Address(text string) (address string, ok bool) {
	text = strings.TrimSpace(plain.Text([]byte(text)))
	if strings.Contains(text, "[InternetShortcut]") {
		_, rest, _ := strings.Cut(text, "\nURL=")
		text, _, _ = strings.Cut(rest, "\n")
	}
	text = strings.Trim(text, "\"'`<> \t\r\n")

	lines := strings.Split(text, "\n")
	if !hasScheme(text) {
		return text, len(lines) == 1 && isFragment(text)
	}
	for i := range lines {
		lines[i] = strings.TrimSpace(lines[i])
	}
	// Later lines with spaces are prose or a scenario's steps, and not the rest of a wrapped link.
	isWrapped := !slices.ContainsFunc(lines[1:], hasSpace)
	return strings.Join(lines, ""), isWrapped
}

func hasSpace(text string) bool { return strings.ContainsAny(text, " \t") }

func hasScheme(text string) bool {
	scheme, _, found := strings.Cut(text, "://")
	return found && slices.Contains([]string{"http", "https", "file"}, strings.ToLower(scheme))
}

// firstKeys lists the keys that identify a link without a scheme.
var firstKeys = []string{"s", "at", "digest", "event", "open", "history"}

// isFragment reports whether line is a link without its scheme, such as "#lesson-1", "open=lesson-1" or
// "example.org/raft/#at=1s".
func isFragment(line string) bool {
	page, fragment, hasPage := strings.Cut(line, "#")
	if !hasPage {
		key, _, hasValue := strings.Cut(line, "=")
		return hasValue && slices.Contains(firstKeys, key)
	}
	firstWord, _, _ := strings.Cut(fragment, "=")
	return firstWord != "" && !hasSpace(page) && !hasSpace(firstWord)
}

// Fragment returns the part of address after its "#", or all of it if there is no "#".
func Fragment(address string) string {
	address = strings.TrimSpace(address)
	if _, fragment, ok := strings.Cut(address, "#"); ok {
		return fragment
	}
	return address
}

// ErrNoRun reports an address that says nothing about what to open.
var ErrNoRun = errors.New(`the address contains no run: copy all of it, including the part after "#"`)

// Parse decodes an address. If it has neither a run, a history nor a setting such as a time, the error is [ErrNoRun].
func Parse(address string) (link.Start, error) {
	if hasScheme(strings.TrimSpace(address)) && !strings.Contains(address, "#") {
		return link.Start{}, ErrNoRun
	}
	start, err := link.Parse(Fragment(address))
	if err == nil && start == (link.Start{}) {
		return start, ErrNoRun
	}
	return start, err
}
