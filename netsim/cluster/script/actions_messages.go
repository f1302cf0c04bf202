package script

import (
	"cmp"
	"strconv"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
)

// This file defines the actions that disrupt messages without cutting a link. Some affect individual messages, like
// "drop 1234". Others change link quality from then on, like "loss 5%".

var messageVerbs = []VerbInfo{
	{
		Name: "drop", Usage: "drop MESSAGE [checksum N]",
		Help:     "Drop a message in flight. `--explain` and `--trace` show each message's number. A saved run adds a checksum, so that a different message with that number isn't dropped.",
		Examples: []string{"drop 1234"},
		read:     readDrop,
	},
	{
		Name: "lose", Usage: "lose reply [CLIENT]",
		Help:     "Drop the next reply that would complete an operation, for the named client or else for any client.",
		Examples: []string{"lose reply", "lose reply c1"},
		read:     readLoseReply,
	},
	{
		Name: "resend", Usage: "resend FROM -> TO",
		Help:     "Deliver the last " + strconv.Itoa(netsim.ResendLimit) + " distinct messages on a link again, in order. This includes lost messages, and works even if the link is cut.",
		Examples: []string{"resend s2 -> s3", "resend c1 -> s1"},
		synonyms: []string{"redeliver", "repeat", "retransmit"},
		read:     readResend,
		style:    spelling.Direction,
	},
	{
		Name: "latency", Usage: "latency [FROM TO] RANGE",
		Help:     "Set how long messages take to arrive, by default or on one link.",
		Examples: []string{"latency 1ms..10ms", "latency s1 s2 80ms"},
		synonyms: []string{"delay", "jitter"},
		read:     readLatency,
	},
	{
		Name: "loss", Usage: "loss PERCENT",
		Help:     "Set the percentage of messages that are lost.",
		Examples: []string{"loss 5%"},
		synonyms: []string{"unreliable"},
		read:     readLoss,
	},
	{
		Name: "duplicate", Usage: "duplicate PERCENT",
		Help:     "Set the percentage of messages that arrive twice.",
		Examples: []string{"duplicate 1%"},
		synonyms: []string{"dup", "duplication"},
		read:     readDuplicate,
	},
	{
		Name: "reorder", Usage: "reorder PERCENT [RANGE]",
		Help:     "Set the percentage of messages that are delayed so that later ones overtake them, and optionally the delay.",
		Examples: []string{"reorder 1%", "reorder 1% 200ms..2s"},
		synonyms: []string{"reordering"},
		read:     readReorder,
	},
}

// Drop drops a message in flight, identified by its number: "drop 1234".
type Drop struct {
	Message netsim.EventID
	// Checksum, if not 0, covers the message's link, send time and contents. The action is rejected in a run where the
	// number refers to a different message.
	Checksum uint32
}

// Verb returns the first word of the action's line.
func (Drop) Verb() string { return "drop" }

// String returns the action's line.
func (a Drop) String() string {
	line := "drop " + strconv.FormatUint(uint64(a.Message), 10)
	if a.Checksum != 0 {
		line += " checksum " + strconv.FormatUint(uint64(a.Checksum), 10)
	}
	return line
}

func (a Drop) format() int {
	if a.Checksum != 0 {
		return formatWithLogs
	}
	return firstFormat
}

func (a Drop) clause() (string, string) { return "message " + words.Digits(a.Message), "been lost" }

func (a Drop) check(limits) *Error {
	if a.Message == 0 {
		return errorAt("0", "event numbers start at 1")
	}
	return nil
}

func readDrop(args arguments) action {
	a := Drop{Message: args.eventID()}
	if args.accept("checksum") {
		t := args.next()
		sum, err := strconv.ParseUint(t.Lower(), 10, 32)
		if err != nil || sum == 0 {
			args.fail(t, "the checksum must be the number from the saved file, like `drop 1234 checksum 56789`")
		}
		a.Checksum = uint32(sum)
	}
	return a
}

// LoseReply drops the next reply that would complete an operation, even if it's already in flight: "lose reply", "lose
// reply c1". Refusals and registration replies still get through.
type LoseReply struct {
	Client kv.ClientID // 0 for any client
}

// Verb returns the first word of the action's line.
func (LoseReply) Verb() string { return "lose" }

// String returns the action's line.
func (a LoseReply) String() string {
	if a.Client == 0 {
		return "lose reply"
	}
	return "lose reply " + a.Client.String()
}

func (LoseReply) format() int { return formatWithLogs }

func (a LoseReply) check(run limits) *Error {
	if a.Client == 0 {
		return nil
	}
	return checkEndpoint(Endpoint{Client: a.Client}, run)
}

func (a LoseReply) endpoints() []Endpoint {
	if a.Client == 0 {
		return nil
	}
	return []Endpoint{{Client: a.Client}}
}

// readLoseReply reads "reply" or "reply c1". It also accepts the button's label.
func readLoseReply(args arguments) action {
	args.accept("next")
	if t := args.next(); t.Lower() != "reply" {
		args.fail(t, args.verb.usageError("the word `reply`")+"; for other messages, use `drop 1234` or `loss 5%`")
	}
	args.accept("to")

	t := args.next()
	if t.Kind == lex.End {
		return LoseReply{}
	}
	client := args.endpoint(t, "a client").Client
	if client == 0 {
		args.failWithExamples(t, "`lose reply` is only for replies to clients")
	}
	return LoseReply{client}
}

// Latency sets the latency of every link: "latency 1ms..10ms", or of one link in both
// directions: "latency s1 s2 80ms".
type Latency struct {
	Range    netsim.Range
	From, To Endpoint // both zero for every link
}

// Verb returns the first word of the action's line.
func (Latency) Verb() string { return "latency" }

// String returns the action's line.
func (a Latency) String() string {
	if a.From == (Endpoint{}) && a.To == (Endpoint{}) {
		return "latency " + rangeString(a.Range)
	}
	return "latency " + linkString(a.From, a.To, false) + " " + rangeString(a.Range)
}

func (a Latency) check(run limits) *Error {
	if a.From != (Endpoint{}) || a.To != (Endpoint{}) {
		if err := checkLink(a.From, a.To, run); err != nil {
			return err
		}
	}
	return checkLatency(a.Range)
}

func (a Latency) endpoints() []Endpoint {
	if a.From == a.To { // every link
		return nil
	}
	return []Endpoint{a.From, a.To}
}

// Loss sets the message loss rate on every link: "loss 5%".
type Loss struct{ Ratio netsim.Ratio }

// Verb returns the first word of the action's line.
func (Loss) Verb() string { return "loss" }

// String returns the action's line.
func (a Loss) String() string { return "loss " + a.Ratio.String() }

func (a Loss) check(limits) *Error { return checkRatio(a.Ratio) }

func readLoss(args arguments) action { return Loss{args.ratio()} }

// Duplicate sets the message duplication rate on every link: "duplicate 1%".
type Duplicate struct{ Ratio netsim.Ratio }

// Verb returns the first word of the action's line.
func (Duplicate) Verb() string { return "duplicate" }

// String returns the action's line.
func (a Duplicate) String() string { return "duplicate " + a.Ratio.String() }

func (a Duplicate) check(limits) *Error { return checkRatio(a.Ratio) }

func readDuplicate(args arguments) action { return Duplicate{args.ratio()} }

// Reorder delays a fraction of the messages on every link, so that later ones can overtake them: "reorder 5%", "reorder
// 5% 200ms..2s". Detour is the delay, and defaults to between one and four times the maximum latency.
type Reorder struct {
	Ratio  netsim.Ratio
	Detour netsim.Range
}

// Verb returns the first word of the action's line.
func (Reorder) Verb() string { return "reorder" }

// String returns the action's line.
func (a Reorder) String() string {
	if a.Detour == (netsim.Range{}) {
		return "reorder " + a.Ratio.String()
	}
	return "reorder " + a.Ratio.String() + " " + rangeString(a.Detour)
}

func (a Reorder) check(limits) *Error {
	return cmp.Or(checkRatio(a.Ratio), checkRange(a.Detour, 0))
}

// readLatency reads "1ms..10ms" or "s1 s2 80ms".
func readLatency(args arguments) action {
	var a Latency
	t := args.next()
	if name := t.Lower(); strings.HasPrefix(name, "s") || strings.HasPrefix(name, "c") {
		const what = "the two ends of a link and then a range"
		a.From = args.endpoint(t, what)
		t = args.next()
		if t.Kind == lex.Arrow {
			args.failWithExamples(t, "a latency applies to both directions of a link")
		}
		a.To = args.endpoint(t, what)
		t = args.next()
	}
	a.Range = args.interval(t)
	return a
}

// readReorder reads "5%" or "5% 200ms..2s".
func readReorder(args arguments) action {
	a := Reorder{Ratio: args.ratio()}
	if t := args.next(); t.Kind != lex.End {
		a.Detour = args.interval(t)
	}
	return a
}
