package script

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
)

// This file defines how each [Config] setting is parsed and printed. To add a setting, put it in the table below and
// validate it in Config.checkSettings.

// settings lists the single-valued headers, which can also be set by flags.
var settings = []VerbInfo{
	{Name: "servers", Usage: "servers N", Help: "The number of servers, 1 to 25.",
		Examples: []string{"servers 5"}, synonyms: []string{"nodes", "peers", "cluster", "size"},
		field: field(func(c *Config) *int { return &c.Servers }, numberReader(1, MaxServers), strconv.Itoa)},
	{Name: "clients", Usage: "clients N", Help: "The number of clients, 0 to 100.",
		Examples: []string{"clients 3"},
		field:    field(func(c *Config) *int { return &c.Clients }, numberReader(0, MaxClients), strconv.Itoa)},
	{Name: "seed", Usage: "seed N", Help: "The random seed. The same seed and settings give the same run.",
		Examples: []string{"seed 42"}, synonyms: []string{"random"}, style: spelling.Number,
		field: field(func(c *Config) *uint64 { return &c.Seed }, readSeed, sprint)},
	{Name: "latency", Usage: "latency RANGE", Help: "How long messages take to arrive.",
		Examples: []string{"latency 1ms..10ms", "latency 5ms"}, synonyms: []string{"delay", "jitter"},
		field: field(func(c *Config) *netsim.Range { return &c.Latency }, readRange, rangeString)},
	{Name: "loss", Usage: "loss PERCENT", Help: "The percentage of messages that are lost.",
		Examples: []string{"loss 5%"}, synonyms: []string{"unreliable"},
		field: field(func(c *Config) *netsim.Ratio { return &c.Loss }, arguments.ratio, sprint)},
	{Name: "duplicate", Usage: "duplicate PERCENT", Help: "The percentage of messages that arrive twice.",
		Examples: []string{"duplicate 1%"}, synonyms: []string{"dup", "duplication"},
		field: field(func(c *Config) *netsim.Ratio { return &c.Duplicate }, arguments.ratio, sprint)},
	{Name: "reorder", Usage: "reorder PERCENT", Help: "The percentage of messages that are delayed so that later ones overtake them.",
		Examples: []string{"reorder 1%"}, synonyms: []string{"reordering"},
		field: field(func(c *Config) *netsim.Ratio { return &c.Reorder }, arguments.ratio, sprint)},
	{Name: "bandwidth", Usage: "bandwidth RATE|unlimited", Help: "The speed of each link between servers, in bits per second. Messages queue if a link is busy.",
		Examples: []string{"bandwidth 10Mbit", "bandwidth unlimited"}, synonyms: []string{"throughput", "rate"},
		// Unlimited bandwidth is omitted from files, because the line would require a newer format.
		field: field(func(c *Config) *netsim.Bandwidth { return &c.Bandwidth }, readBandwidth, unlessZero)},
	{Name: "disk", Usage: "disk DURATION", Help: "How long a disk write takes.",
		Examples: []string{"disk 200us"}, synonyms: []string{"fsync"},
		field: field(func(c *Config) *time.Duration { return &c.Disk }, readDuration, durationString)},
	{Name: "for", Usage: "for DURATION", Help: "How long the run lasts. With 0 in a file, the visualizer has no limit, and `run` uses the default.",
		Examples: []string{"for 30s"}, synonyms: []string{"duration", "length", "until", "time"},
		field: field(func(c *Config) *time.Duration { return &c.For }, readDuration, durationString)},
	{Name: "without", Usage: "without RULE...", Help: "Which of Raft's rules are switched off, or none.",
		Examples: []string{"without election-restriction"}, synonyms: []string{"disable"},
		field: field(func(c *Config) *[]string { return &c.Without }, readRulesOrNone, rulesString)},
	{Name: "bug", Usage: "bug NAME|none", Help: "Which seeded bug the code has. It switches off one rule, without telling you which.",
		Examples: []string{"bug perch", "bug none"}, synonyms: []string{"mistake"},
		field: field(func(c *Config) *string { return &c.Bug }, readBug, sprint)},
	{Name: "workload", Usage: "workload " + strings.Join(WorkloadNames, "|"), Help: "The operations that idle clients start.",
		Examples: []string{"workload mixed"}, synonyms: []string{"load"},
		field: field(func(c *Config) *Workload { return &c.Workload }, readWorkload, sprint)},
	{Name: "keys", Usage: "keys N", Help: "The number of keys in the workload, 1 to 10000.",
		Examples: []string{"keys 16"}, style: spelling.Number,
		field: field(func(c *Config) *int { return &c.Keys }, numberReader(1, MaxKeys), strconv.Itoa)},
	{Name: "faults", Usage: "faults " + strings.Join(FaultNames, ","), Help: "Which random faults happen; or none.",
		Examples: []string{"faults crash,partition", "faults none"}, synonyms: []string{"chaos", "nemesis"},
		field: field(func(c *Config) *[]Fault { return &c.Faults }, readFaults, faultsString).orElse("none")},
	{Name: "heartbeat", Usage: "heartbeat DURATION", Help: "The interval between a leader's heartbeats.",
		Examples: []string{"heartbeat 50ms"},
		field:    field(func(c *Config) *time.Duration { return &c.Timing.Heartbeat }, readDuration, durationString)},
	{Name: "election", Usage: "election RANGE", Help: "How long a server waits for a leader before it asks for votes.",
		Examples: []string{"election 150ms..300ms"},
		field:    settingField{read: readElection, print: electionString}},
	{Name: "snapshot", Usage: "snapshot BYTES|none", Help: "The log size, in bytes, at which a server makes a snapshot and compacts its log.",
		Examples: []string{"snapshot 1000", "snapshot none"}, synonyms: []string{"compact", "compaction"}, style: spelling.Number,
		field: field(func(c *Config) *int { return &c.Snapshot }, readSnapshot, unlessZero).orElse("none")},
	{Name: "sessions", Usage: "sessions N|registered|implicit", Help: "Clients register sessions, and servers keep the N most recently used. Implicit sessions never expire.",
		Examples: []string{"sessions 3", "sessions registered", "sessions implicit"}, synonyms: []string{"session", "register"},
		field: field(func(c *Config) *int { return &c.Sessions }, readSessions, unlessZero).orElse("implicit")},
	{Name: "window", Usage: "window N", Help: "How many operations a client may have in progress at once, 1 to 16.",
		Examples: []string{"window 4"}, synonyms: []string{"outstanding", "pipeline"},
		field: field(func(c *Config) *int { return &c.Window }, numberReader(1, MaxWindow), windowString).orElse("1")},
	{Name: "uncommitted", Usage: "uncommitted BYTES|default", Help: "The limit on a leader's uncommitted bytes. Above it, the leader tells clients that it's busy.",
		Examples: []string{"uncommitted 200", "uncommitted default"}, synonyms: []string{"busy", "backpressure"}, style: spelling.Number,
		field: field(func(c *Config) *int { return &c.Uncommitted }, readUncommitted, unlessZero).orElse("default")},
	{Name: "reads", Usage: "reads " + strings.Join(ReadsNames, "|"), Help: "How servers answer a Get: by an entry in the log, by asking a majority, or by a lease.",
		Examples: []string{"reads index", "reads lease"}, synonyms: []string{"readindex", "lease"},
		field: field(func(c *Config) *kv.Reads { return &c.Reads }, readGetMethod, unlessZero).orElse("log")},
}

// settingField binds a header to its Config field.
type settingField struct {
	read  func(arguments, *Config)
	print func(*Config) string // returns "" if the line can be omitted
	// fallback is written to saved files when print returns "", so that they keep their meaning if a default changes.
	// If it's also "", the line is left out.
	fallback string
}

// field returns the settingField for a field of any type.
func field[T any](in func(*Config) *T, read func(arguments) T, format func(T) string) settingField {
	return settingField{
		read:  func(args arguments, c *Config) { *in(c) = read(args) },
		print: func(c *Config) string { return format(*in(c)) },
	}
}

// savedValue returns the value to write to a file, or "" to omit the line.
func (f settingField) savedValue(c *Config) string { return cmp.Or(f.print(c), f.fallback) }

func (f settingField) orElse(fallback string) settingField {
	f.fallback = fallback
	return f
}

func sprint[T any](value T) string { return fmt.Sprint(value) }

func unlessZero[T comparable](value T) string {
	var zero T
	if value == zero {
		return ""
	}
	return fmt.Sprint(value)
}

func windowString(n int) string {
	if n <= 1 {
		return ""
	}
	return strconv.Itoa(n)
}

func rulesString(rules []string) string { return strings.Join(rules, " ") }

func faultsString(list []Fault) string {
	words := make([]string, len(list))
	for i, f := range list {
		words[i] = string(f)
	}
	return strings.Join(words, ",")
}

func electionString(c *Config) string {
	return rangeString(netsim.Range{Min: c.Timing.ElectionMin, Max: c.Timing.ElectionMax})
}

func readElection(args arguments, c *Config) {
	r := readRange(args)
	c.Timing.ElectionMin, c.Timing.ElectionMax = r.Min, r.Max
}

func numberReader(low, high int) func(arguments) int {
	return func(args arguments) int { return args.number(low, high) }
}

func readDuration(args arguments) time.Duration { return args.duration(args.next()) }

func readRange(args arguments) netsim.Range { return args.interval(args.next()) }

func readRulesOrNone(args arguments) []string { return readRules(args, true) }

func readSeed(args arguments) uint64 {
	t := args.next()
	seed, err := strconv.ParseUint(t.Lower(), 10, 64)
	if err != nil {
		args.failExpected(t, fmt.Sprintf("a number from 0 to %d", uint64(1<<64-1)))
	}
	return seed
}

const validBandwidths = "bits per second from 1kbit to 1000Gbit, or `unlimited`"

// readBandwidth reads a bandwidth, or "unlimited".
func readBandwidth(args arguments) netsim.Bandwidth {
	t := args.next()
	b, ok := netsim.ParseBandwidth(t.Lower())
	if !ok {
		args.failExpected(t, validBandwidths)
	}
	return b
}

// readBug reads the name of a seeded bug, or "none".
func readBug(args arguments) string {
	if args.accept("none") {
		return ""
	}
	t := args.next()
	if !isRuleName(t.Lower()) {
		args.failExpected(t, "the name of a seeded bug, like perch, or `none`")
	}
	return t.Lower()
}

// readLimit reads a number in [low, high], or zeroKeyword, which means 0. unit is used in the error message.
func readLimit(args arguments, zeroKeyword string, low, high int, unit string) int {
	if args.accept(zeroKeyword) {
		return 0
	}
	t := args.next()
	n, ok := parseNumber(t, low, high)
	if !ok {
		args.failExpected(t, fmt.Sprintf("a number of %s from %d to %d, or `%s`", unit, low, high, zeroKeyword))
	}
	return n
}

func readSnapshot(args arguments) int {
	return readLimit(args, "none", MinSnapshot, MaxSnapshot, "bytes")
}

func readUncommitted(args arguments) int {
	return readLimit(args, "default", 1, MaxUncommitted, "bytes")
}

func readSessions(args arguments) int {
	if args.accept("registered") {
		return DefaultSessions
	}
	return readLimit(args, "implicit", 1, MaxSessions, "sessions")
}

// readFaults reads fault kinds, or "none", up to the end of the line.
func readFaults(args arguments) (list []Fault) {
	known := QuoteNames(FaultNames, "and") + ", or `none`"
	none := false
	t := args.next()
	for ; t.Kind != lex.End; t = args.next() {
		for _, part := range lex.SplitList(t) {
			switch f := Fault(part.Lower()); {
			case f == "none" && list == nil:
				none = true
			case none || f == "none":
				args.fail(part, "`none` can't be combined with anything else")
			case !slices.Contains(FaultNames, string(f)):
				args.failExpected(part, known)
			default:
				list = append(list, f)
			}
		}
	}
	if list == nil && !none {
		args.failExpected(t, known)
	}
	return list
}
