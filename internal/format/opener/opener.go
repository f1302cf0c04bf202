// Package opener recognises a link in the text that a user asks the visualizer to open. The command line and the
// visualizer share it, so a text means the same whether it's named as a file, dropped, chosen from a list or pasted.
// Package textkind classifies all other texts.
//
// It only looks at the text. It never reads a file that the text names, or contacts a link's host.
package opener

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/internal/format/link"
	"raftarium/internal/plaintext"
	"raftarium/internal/teach/textkind"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
)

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
// (a .url file). Address removes the quotes, brackets and line breaks that terminals and email programs add.
func Address(text string) (address string, ok bool) {
	text = strings.TrimSpace(plaintext.Text([]byte(text)))
	if strings.Contains(text, "[InternetShortcut]") {
		_, rest, _ := strings.Cut(text, "\nURL=")
		text, _, _ = strings.Cut(rest, "\n")
	}
	if strings.HasPrefix(text, ">") {
		text = replyMarks.ReplaceAllString(text, "")
	}
	text = unwrap(text)

	lines := strings.Split(text, "\n")
	if hasScheme(text) && isWrapped(lines) {
		for i := range lines {
			lines[i] = strings.TrimSpace(lines[i])
		}
		return strings.Join(lines, ""), true
	}
	resemblesLink := hasRunKey(lines[0]) || (len(lines) == 1 && isFragment(text))
	return text, resemblesLink && !isComment(lines)
}

// replyMarks matches the ">" with which an email's reply begins each quoted line.
var replyMarks = regexp.MustCompile(`(?m)^(> ?)+`)

// isComment reports whether the "#" in the first of the lines begins a scenario's comment, and not a link's fragment.
func isComment(lines []string) bool {
	text := strings.Join(lines, "\n")
	if !strings.HasPrefix(text, "#") { // as in "servers 3 #at=1s", even if a later line has a mistake
		return isScenario(lines[0]) || isScenario(text)
	}
	return len(lines) > 1 && isScenario(text) && !holdsRun(text)
}

// holdsRun reports whether a fragment with line breaks contains or names something to open, as a handwritten
// "#s=servers 3\nat 1s crash s1" does.
func holdsRun(fragment string) bool {
	start, err := link.Parse(fragment)
	switch {
	case err != nil:
		return false
	case start.History != "":
		return textkind.Of(start.History) == textkind.History
	case start.Scenario != "":
		return isScenario(start.Scenario) || recording.Is(start.Scenario)
	}
	return start.Open != "" && !strings.Contains(start.Open, "\n")
}

// closers maps the characters that may precede a link to those that then follow it.
var closers = map[rune]string{'"': `"`, '\'': "'", '`': "`", '<': ">", '(': ")", '[': "]", '*': "*", '“': "”", '‘': "’", '>': ""}

// unwrap removes the quotes or brackets around text, and any punctuation after them. A closing one without an opening
// one stays, because it may be part of a handwritten scenario.
func unwrap(text string) string {
	missing := map[string]bool{} // searching for these again would take quadratic time
	for {
		text = strings.TrimSpace(text)
		first, size := utf8.DecodeRuneInString(text)
		closer, ok := closers[first]
		if !ok {
			return text
		}
		text = text[size:]
		if missing[closer] {
			continue
		}
		if end := strings.LastIndex(text, closer); end >= 0 && !strings.ContainsFunc(text[end:], isLetterOrDigit) {
			text = text[:end]
		} else {
			missing[closer] = true
		}
	}
}

func isLetterOrDigit(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// isWrapped reports whether the line breaks in a URL were added by a program. Later lines with spaces are prose or a
// scenario's steps instead, and a handwritten scenario or history without any escapes needs its line breaks.
func isWrapped(lines []string) bool {
	isProse := func(line string) bool { return hasSpace(strings.TrimSpace(line)) }
	if slices.ContainsFunc(lines[1:], isProse) {
		return false
	}
	if len(lines) == 1 || !hasRunKey(lines[0]) {
		return true
	}
	whole := strings.Join(lines, "\n")
	start, _ := link.Parse(Fragment(whole))
	text := start.Scenario + start.History
	isVerbatim := strings.Contains(text, "\n") && strings.Contains(whole, text)
	return !isVerbatim
}

func hasSpace(text string) bool { return strings.ContainsAny(text, " \t") }

func hasScheme(text string) bool {
	scheme, _, found := strings.Cut(text, "://")
	return found && slices.Contains([]string{"http", "https", "file"}, strings.ToLower(scheme))
}

// runKeys lists the keys that identify a link without a scheme.
var runKeys = []string{"s", "at", "digest", "event", "open", "history"}

// hasRunKey reports whether line's fragment consists of keys and values, and has one of the runKeys. Examples are
// "open=lesson-1" and "/my site/index.html#at=1s".
func hasRunKey(line string) bool {
	firstKey, _, _ := strings.Cut(Fragment(line), "=")
	if !strings.Contains(line, "#") {
		return strings.Contains(line, "=") && slices.Contains(runKeys, firstKey)
	}
	hasKey := func(key string) bool { return strings.Contains("&"+Fragment(line), "&"+key+"=") }
	return !hasSpace(firstKey) && slices.ContainsFunc(runKeys, hasKey)
}

// isFragment reports whether line is a link without its scheme, such as "#lesson-1" or "example.org/raft/#view=keys".
func isFragment(line string) bool {
	page, fragment, _ := strings.Cut(line, "#")
	firstWord, _, _ := strings.Cut(fragment, "=")
	return firstWord != "" && !hasSpace(page) && !hasSpace(firstWord)
}

// Name returns the scenario's name that a link's Open stands for. That's open itself if such a scenario exists, or if
// none fits. Otherwise it lacks Markdown's backslashes and some of the punctuation at the end, as in "lesson-3).".
func Name(open string, exists func(name string) bool) string {
	if open == "" || exists(open) {
		return open
	}
	const mostTrimmed = 16 // each try may search a library
	name := strings.ReplaceAll(open, `\`, "")
	for range mostTrimmed {
		if exists(name) {
			return name
		}
		last, size := utf8.DecodeLastRuneInString(name)
		if isLetterOrDigit(last) {
			break
		}
		name = name[:len(name)-size]
	}
	return open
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
