// Package link encodes and decodes the page's URL fragment, which holds a scenario and the position at which to open
// it. The page, shared links and `raftarium web` all use this format; see [Start.Encode] and [Parse].
package link

import (
	"encoding/base64"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
)

// The fragment (the part after "#") is a list of key=value pairs joined by "&", such as "open=figure-8&step=3" or
// "s=PACKED&at=1.5s". See Encode for each field's key, and pack.go for how scenarios are packed. People share links and
// keep them for years, so never change a key's meaning.

// MaxScenario is the most bytes that [Parse] will unpack, so that a short link can't exhaust memory.
const MaxScenario = 16 << 20

// MaxAt is the latest time at which a run can open, because the whole run before that time must be
// computed.
const MaxAt = 24 * time.Hour

// MaxLink is the length, in characters, at which chat and email programs start truncating links.
const MaxLink = 2000

// DefaultPage is the URL at which `raftarium web` serves the page by default.
const DefaultPage = "http://127.0.0.1:8777/"

// Start describes the run that a page opens.
type Start struct {
	// Scenario is the text of a scenario file, or "".
	Scenario string
	// History is the text of a client history, or "". A link that has one doesn't describe a run.
	History string
	// At is the virtual time at which the scenario opens.
	At time.Duration
	// AtZero means that the link asks for the time 0. A link without a time leaves the position to its scenario.
	AtZero bool
	// Events, if not 0, is the number of events up to At. The run then opens paused at exactly this position, unless
	// Play is set.
	Events uint64
	Play   bool
	// Digest is the first eight hex digits of the run's digest at this position, or "".
	Digest string
	// Until is the latest time that the run has reached, if that's after At.
	Until time.Duration
	// View names the view, Select is the selected node's ID, About is the open explanation's subject, and Name is the
	// run's title.
	View, Select, About, Name string
	// Open names a library scenario. Step selects one of its stops (the points where a lesson pauses), counting from 1,
	// or is 0 for none.
	Open string
	Step int
	// Present selects presentation mode. Embed shows only the cluster, the caption and Play, for use in an iframe.
	Present, Embed bool
	// Paused keeps an embed at its Step. Otherwise it plays from there to the next stop.
	Paused bool
	// Reload is set only in the page's own address. Shared links omit it.
	Reload Reload
}

// Reload is the state that lets a reloaded page continue the user's work. A link holds a run, but doesn't otherwise say
// which of its steps were the user's.
type Reload struct {
	Changes    int    // how many times the user has changed actions or futures
	Base       string // the scenario before those changes, or "" if the link's own scenario will do
	Passed     int    // how many stops, from the first, have no question left to answer; 0 without a Base
	LeftLesson bool
	UndoGroups string // which actions Undo takes back together, in an encoding that only the visualizer reads
	Guesses    string // the wrong choices at the open question of a case, in such an encoding too
}

// HasPosition reports whether the link says where in the run to open.
func (s Start) HasPosition() bool { return s.At != 0 || s.AtZero || s.Events != 0 }

// Encode returns the URL fragment without its "#", or "" for the zero Start. For the values that raftarium generates,
// it needs no escaping inside double quotes in sh, cmd or PowerShell.
func (s Start) Encode() string {
	var parts []string
	endsInPunctuation := false
	add := func(key, value string, set bool) {
		if set {
			escaped := readable.Replace(url.QueryEscape(value))
			parts = append(parts, key+"="+escaped)
			endsInPunctuation = !isPackedKey(key) && trimPunctuation(escaped) != escaped
		}
	}

	// A link to a position starts with the digest and ends with the scenario, so that Parse can detect truncation at
	// any point.
	packed := pack(s.Scenario)
	add("digest", s.Digest, s.Digest != "")
	add("s", packed, s.Scenario != "" && s.Digest == "")
	if s.History != "" {
		add("history", pack(s.History), true)
	}
	add("open", s.Open, s.Open != "")
	add("step", strconv.Itoa(s.Step), s.Step > 0)
	add("present", "1", s.Present)
	add("embed", "1", s.Embed)
	add("at", formatTime(s.At), s.At > 0 || s.AtZero)
	add("event", strconv.FormatUint(s.Events, 10), s.Events > 0)
	add("play", "1", s.Play)
	add("play", "0", s.Paused && !s.Play)
	add("until", formatTime(s.Until), s.Until > 0)
	add("view", s.View, s.View != "")
	add("select", s.Select, s.Select != "")
	add("about", s.About, s.About != "")
	add("title", base64.RawURLEncoding.EncodeToString([]byte(s.Name)), s.Name != "")

	work := s.Reload
	add("changes", strconv.Itoa(work.Changes), work.Changes > 0)
	add("passed", strconv.Itoa(work.Passed), work.Passed > 0)
	add("left", "1", work.LeftLesson)
	add("undo", work.UndoGroups, work.UndoGroups != "")
	add("guesses", work.Guesses, work.Guesses != "")
	if work.Base != "" {
		add("base", pack(work.Base), true)
	}
	add("s", packed, s.Scenario != "" && s.Digest != "")

	if endsInPunctuation { // Markdown would leave it out of the link, and Parse would take it for the sentence's
		parts = append(parts, "")
	}
	return strings.Join(parts, "&")
}

// isPackedKey reports whether key's value is a scenario or a history.
func isPackedKey(key string) bool { return key == "s" || key == "history" || key == "base" }

// readable undoes escapes that a fragment doesn't need.
var readable = strings.NewReplacer("%2F", "/", "%3A", ":")

// formatTime formats d using only ASCII.
func formatTime(d time.Duration) string { return strings.Replace(d.String(), "µ", "u", 1) }

// eventBits limits event numbers to what a JavaScript number can represent exactly.
const eventBits = 53

// Parse decodes a URL fragment, with or without its "#". The scenario may be packed, as written by Encode, or
// percent-encoded by hand. A leading bare name such as "#lesson-1" is short for "open=lesson-1", except for "#top".
// Unknown keys are ignored. On error, Parse still returns the valid parts, unless the link was cut off before its
// scenario.
//
// Parse undoes the usual damage from Markdown, mail and chat, such as "&amp;" or a full stop after the link. It leaves a
// handwritten scenario or history unchanged, and also the name in Open, which may really end in punctuation.
func Parse(fragment string) (Start, error) {
	var s Start
	var errs []error
	var scenarioErr error
	pairs := strings.Split(addOpenKey(strings.TrimPrefix(fragment, "#")), "&")
	for i, pair := range pairs {
		key, value, hasValue := cutPair(pair, i == len(pairs)-1)
		var err error
		switch key {
		case "s":
			s.Scenario, scenarioErr = decodeText(value)
			err = scenarioErr
		case "history":
			if s.History, err = decodeText(value); err != nil {
				err = errors.New("the history in the address is damaged or cut off: copy the whole address")
			}
		case "at":
			s.At, err = parseTime(value)
			s.AtZero = err == nil && s.At == 0
		case "until":
			s.Until, err = parseTime(value)
		case "event":
			if s.Events, err = strconv.ParseUint(value, 10, eventBits); err != nil {
				s.Events, err = 0, fmt.Errorf("the event %s in the address is not a number: write it like event=1820", quoteShort(value))
			}
		case "open":
			s.Open = unescape(value)
		case "step":
			if s.Step, err = strconv.Atoi(value); err != nil || s.Step < 1 {
				s.Step, err = 0, fmt.Errorf("the step %s in the address must be a number, 1 or higher: write it like step=3", quoteShort(value))
			}
		case "present":
			s.Present = value == "1" || !hasValue
		case "embed":
			s.Embed = value == "1" || !hasValue
		case "play":
			s.Play = value == "1"
			s.Paused = value == "0"
		case "digest":
			s.Digest = unescape(value)
		case "view":
			s.View = unescape(value)
		case "select":
			s.Select = unescape(value)
		case "about":
			s.About = unescape(value)
		case "title":
			s.Name = decodeTitle(value)
		default:
			parseReloadKey(&s.Reload, key, value)
		}
		errs = append(errs, err)
	}

	// Encode writes the digest first and the scenario last, so a digest alone means that the link was truncated.
	lacksScenario := s.Scenario == "" && s.Open == "" && scenarioErr == nil
	if s.Digest != "" && lacksScenario {
		return Start{}, errors.New("the address was cut off before its scenario. In a shell, put the address in double quotes")
	}
	return s, errors.Join(errs...)
}

// decodeTitle decodes a title. It returns "" for a damaged one, which is not worth an error.
func decodeTitle(value string) string {
	word, rest := cutBase64(value)
	name, err := base64.RawURLEncoding.DecodeString(word)
	if err != nil || trimPunctuation(rest) != "" {
		return ""
	}
	return string(name)
}

// parseReloadKey sets the field of work that key names, if any. It ignores a damaged value, because the run is intact
// without it.
func parseReloadKey(work *Reload, key, value string) {
	switch key {
	case "changes":
		if n, err := strconv.ParseUint(value, 10, 30); err == nil {
			work.Changes = int(n)
		}
	case "passed":
		if n, err := strconv.ParseUint(value, 10, 30); err == nil {
			work.Passed = int(n)
		}
	case "base":
		if text, err := decodeText(value); err == nil {
			work.Base = text
		}
	case "undo":
		work.UndoGroups = unescape(value)
	case "guesses":
		work.Guesses = unescape(value)
	case "left":
		work.LeftLesson = value == "1"
	}
}

// addOpenKey prepends "open=" if fragment starts with a bare name.
func addOpenKey(fragment string) string {
	first, _, _ := strings.Cut(fragment, "&")
	beginsKey := slices.ContainsFunc(keys, func(key string) bool { return strings.HasPrefix(key, first) })
	isTopOfPage := strings.EqualFold(first, "top") // HTML gives this name to the top of every page
	if beginsKey || isTopOfPage || strings.Contains(first, "=") {
		return fragment
	}
	return "open=" + fragment
}

// keys lists the keys that can begin a link. A key without "=" is either a flag or the end of a truncated link.
var keys = []string{
	"s", "history", "at", "until", "event", "open", "step", "present", "embed", "play", "digest", "view", "select", "about", "title",
}

// unescape decodes a short value, or returns it unchanged if it has an invalid escape.
func unescape(value string) string {
	if text, err := url.QueryUnescape(value); err == nil {
		return text
	}
	return value
}

// parseTime decodes a virtual time, from 0 to MaxAt.
func parseTime(value string) (time.Duration, error) {
	text, err := url.PathUnescape(value)
	if err != nil {
		text = value
	}
	d, err := time.ParseDuration(text)
	if err != nil || d < 0 {
		return 0, fmt.Errorf("the time %s in the address is invalid: write it like at=1.5s", quoteShort(text))
	}
	if d > MaxAt {
		return 0, fmt.Errorf("the time %s in the address is too late: the limit is %v", quoteShort(text), MaxAt)
	}
	return d, nil
}

// quoteShort truncates and quotes text for an error message, since it could be as long as the URL.
func quoteShort(text string) string {
	const maxRunes = 40
	if r := []rune(text); len(r) > maxRunes {
		text = string(r[:maxRunes]) + "…"
	}
	return strconv.Quote(text)
}
