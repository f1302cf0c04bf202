// Package link encodes and decodes the part of the page's address after the "#": a scenario, and
// the moment at which it opens. The page, a share link and `raftarium web` use this one format.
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

// MaxScenario is the size limit of a scenario that [Parse] unpacks, in bytes, so that a short
// address cannot fill the memory.
const MaxScenario = 16 << 20

// MaxAt is the latest time at which a run can open, because the whole run before that time must be
// computed.
const MaxAt = 24 * time.Hour

// MaxLink is the length, in characters, from which chats and mail programs cut a link.
const MaxLink = 2000

// DefaultPage is the address at which `raftarium web` serves the page by default.
const DefaultPage = "http://127.0.0.1:8777/"

// Start describes the run that a page opens.
type Start struct {
	// Scenario is the text of a scenario file, or "".
	Scenario string
	// History is the text of a history of clients, or "". An address with it describes no run.
	History string
	// At is the virtual time at which the scenario opens.
	At time.Duration
	// Events, if not 0, is the number of events up to At. The run then opens paused at exactly this
	// moment, unless Play is set.
	Events uint64
	Play   bool
	// Digest has the first eight hexadecimal digits of the run's digest at this moment, or is "".
	Digest string
	// Until is the newest instant of the run, if that is after At.
	Until time.Duration
	// View names the view, Select the selected node, About the open story, and Name the run.
	View, Select, About, Name string
	// Open names a scenario of the library, and Step one of its stops, from 1. Step is 0 for none.
	Open string
	Step int
	// Present selects the presentation mode. Embed shows only the stage, the sentence and Play.
	Present, Embed bool
	// Paused keeps an embed at its Step. Otherwise it plays from there to the next stop.
	Paused bool
}

// Encode returns the part of an address after the "#": "" for the zero Start. With the values that
// the program writes, it needs no escapes between double quotes in sh, cmd or PowerShell.
func (s Start) Encode() string {
	var parts []string
	add := func(key, value string, set bool) {
		if set {
			parts = append(parts, key+"="+readable.Replace(url.QueryEscape(value)))
		}
	}
	// A link to a moment begins with the digest and ends with the scenario, so that Parse notices
	// a cut at any place.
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
	add("at", duration(s.At), s.At > 0)
	add("event", strconv.FormatUint(s.Events, 10), s.Events > 0)
	add("play", "1", s.Play)
	add("play", "0", s.Paused && !s.Play)
	add("until", duration(s.Until), s.Until > 0)
	add("view", s.View, s.View != "")
	add("select", s.Select, s.Select != "")
	add("about", s.About, s.About != "")
	add("title", base64.RawURLEncoding.EncodeToString([]byte(s.Name)), s.Name != "")
	add("s", packed, s.Scenario != "" && s.Digest != "")
	return strings.Join(parts, "&")
}

// readable undoes the escapes that an address does not need.
var readable = strings.NewReplacer("%2F", "/", "%3A", ":")

// duration writes a time in ASCII.
func duration(d time.Duration) string { return strings.Replace(d.String(), "µ", "u", 1) }

// Parse decodes the part of an address after the "#", with or without the "#". The scenario is
// packed, as Encode writes it, or percent-encoded text, which a person can write.
// A name without a key at the start, as in "#lesson-1", is short for "open=lesson-1", except "#top".
// Parse ignores unknown keys. With an error, it also returns the valid parts.
func Parse(fragment string) (Start, error) {
	var s Start
	var errs []error
	var damaged error // of the scenario
	for part := range strings.SplitSeq(spelledOut(strings.TrimPrefix(fragment, "#")), "&") {
		key, value, _ := strings.Cut(part, "=")
		var err error
		switch key {
		case "s":
			s.Scenario, damaged = scenario(value)
			err = damaged
		case "history":
			if s.History, err = scenario(value); err != nil {
				err = errors.New("the history in the address is damaged or cut off: copy the whole address")
			}
		case "at":
			s.At, err = at(value)
		case "until":
			s.Until, err = at(value)
		case "event":
			if s.Events, err = strconv.ParseUint(value, 10, 53); err != nil {
				s.Events, err = 0, fmt.Errorf("the event %s in the address is not a number: write it like event=1820", shown(value))
			}
		case "open":
			s.Open = word(value)
		case "step":
			if s.Step, err = strconv.Atoi(value); err != nil || s.Step < 1 {
				s.Step, err = 0, fmt.Errorf("the step %s in the address is not a number from 1: write it like step=3", shown(value))
			}
		case "present":
			s.Present = value == "1" || part == key
		case "embed":
			s.Embed = value == "1" || part == key
		case "play":
			s.Play = value == "1"
			s.Paused = value == "0"
		case "digest":
			s.Digest = word(value)
		case "view":
			s.View = word(value)
		case "select":
			s.Select = word(value)
		case "about":
			s.About = word(value)
		case "title":
			if name, wrong := base64.RawURLEncoding.DecodeString(value); wrong == nil {
				s.Name = string(name)
			}
		}
		errs = append(errs, err)
	}
	if s.Digest != "" && s.Scenario == "" && s.Open == "" && damaged == nil {
		return Start{}, errors.New("the address ends before its scenario: it was cut off. In a shell, put it in double quotes")
	}
	return s, errors.Join(errs...)
}

// spelledOut adds the key "open" to a fragment that begins with a name.
func spelledOut(fragment string) string {
	first, _, _ := strings.Cut(fragment, "&")
	beginsKey := slices.ContainsFunc(keys, func(key string) bool { return strings.HasPrefix(key, first) })
	isTopOfPage := strings.EqualFold(first, "top") // HTML gives this name to the top of every page
	if beginsKey || isTopOfPage || strings.Contains(first, "=") {
		return fragment
	}
	return "open=" + fragment
}

// keys has the keys of an address. One without its "=" is a switch, or the rest of an address that was cut off.
var keys = []string{
	"s", "history", "at", "until", "event", "open", "step", "present", "embed", "play", "digest", "view", "select", "about", "title",
}

// word decodes a short value. One with a wrong escape stays as it is.
func word(value string) string {
	if text, err := url.QueryUnescape(value); err == nil {
		return text
	}
	return value
}

func at(value string) (time.Duration, error) {
	text, err := url.PathUnescape(value)
	if err != nil {
		text = value
	}
	d, err := time.ParseDuration(text)
	if err != nil || d < 0 {
		return 0, fmt.Errorf("the time %s in the address is not a time: write it like at=1.5s", shown(text))
	}
	if d > MaxAt {
		return 0, fmt.Errorf("the time %s in the address is too late: a run is opened at %v at most", shown(text), MaxAt)
	}
	return d, nil
}

// shown shortens a text for an error message. The text can be as long as an address.
func shown(text string) string {
	const most = 40
	if r := []rune(text); len(r) > most {
		text = string(r[:most]) + "…"
	}
	return strconv.Quote(text)
}
