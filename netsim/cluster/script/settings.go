package script

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
)

// This file says how each setting of a [Config] is read and printed. A new setting needs an entry in
// settingFields, its help in the table settings, and its limits in Config.checkSettings.

// settingField connects a header line with its field of Config.
type settingField struct {
	read  func(*parser, *Config) *Error
	print func(*Config) string // returns "" if the line can be omitted
	// omitted is the value that a saved file has in that case, so that it keeps its meaning when a default
	// changes. If this is "" too, the file has no such line.
	omitted string
}

// field returns the settingField for a field of any type.
func field[T any](in func(*Config) *T, read func(*parser) (T, *Error), format func(T) string) settingField {
	return settingField{
		read: func(p *parser, c *Config) (err *Error) {
			*in(c), err = read(p)
			return err
		},
		print: func(c *Config) string { return format(*in(c)) },
	}
}

func (f settingField) orElse(omitted string) settingField {
	f.omitted = omitted
	return f
}

var settingFields = map[string]settingField{
	"servers":  field(func(c *Config) *int { return &c.Servers }, numberFrom(1, MaxServers), strconv.Itoa),
	"clients":  field(func(c *Config) *int { return &c.Clients }, numberFrom(0, MaxClients), strconv.Itoa),
	"seed":     field(func(c *Config) *uint64 { return &c.Seed }, (*parser).seed, sprint),
	"for":      field(func(c *Config) *time.Duration { return &c.For }, (*parser).nextDuration, durationString),
	"workload": field(func(c *Config) *Workload { return &c.Workload }, (*parser).workload, sprint),
	"keys":     field(func(c *Config) *int { return &c.Keys }, numberFrom(1, MaxKeys), strconv.Itoa),
	"faults":   field(func(c *Config) *[]Fault { return &c.Faults }, (*parser).faults, faultsString).orElse("none"),

	"latency":   field(func(c *Config) *netsim.Range { return &c.Latency }, (*parser).nextInterval, rangeString),
	"loss":      field(func(c *Config) *netsim.Ratio { return &c.Loss }, (*parser).ratio, sprint),
	"duplicate": field(func(c *Config) *netsim.Ratio { return &c.Duplicate }, (*parser).ratio, sprint),
	"reorder":   field(func(c *Config) *netsim.Ratio { return &c.Reorder }, (*parser).ratio, sprint),
	"disk":      field(func(c *Config) *time.Duration { return &c.Disk }, (*parser).nextDuration, durationString),
	// A file leaves out an unlimited bandwidth, because that line would need a newer format.
	"bandwidth": field(func(c *Config) *netsim.Bandwidth { return &c.Bandwidth }, (*parser).bandwidth, unlessZero),

	"without":   field(func(c *Config) *[]string { return &c.Without }, (*parser).rulesOrNone, rulesString),
	"bug":       field(func(c *Config) *string { return &c.Bug }, (*parser).bug, sprint),
	"heartbeat": field(func(c *Config) *time.Duration { return &c.Timing.Heartbeat }, (*parser).nextDuration, durationString),
	"election":  {read: (*parser).election, print: electionString},

	"snapshot":    field(func(c *Config) *int { return &c.Snapshot }, (*parser).snapshot, unlessZero).orElse("none"),
	"sessions":    field(func(c *Config) *int { return &c.Sessions }, (*parser).sessions, unlessZero).orElse("implicit"),
	"window":      field(func(c *Config) *int { return &c.Window }, numberFrom(1, MaxWindow), windowString).orElse("1"),
	"uncommitted": field(func(c *Config) *int { return &c.Uncommitted }, (*parser).uncommitted, unlessZero).orElse("default"),
	"reads":       field(func(c *Config) *kv.Reads { return &c.Reads }, (*parser).reads, unlessZero).orElse("log"),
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

func (p *parser) election(c *Config) *Error {
	r, err := p.nextInterval()
	c.Timing.ElectionMin, c.Timing.ElectionMax = r.Min, r.Max
	return err
}

func numberFrom(least, most int) func(*parser) (int, *Error) {
	return func(p *parser) (int, *Error) { return p.number(least, most) }
}

func (p *parser) nextDuration() (time.Duration, *Error) { return p.duration(p.next()) }

func (p *parser) nextInterval() (netsim.Range, *Error) { return p.interval(p.next()) }

func (p *parser) rulesOrNone() ([]string, *Error) { return p.rules(true) }

func (p *parser) seed() (uint64, *Error) {
	t := p.next()
	seed, err := strconv.ParseUint(t.lower(), 10, 64)
	if err != nil {
		return 0, p.needs(t, fmt.Sprintf("a number from 0 to %d", uint64(1<<64-1)))
	}
	return seed, nil
}

// bandwidth reads a bandwidth, or "unlimited".
func (p *parser) bandwidth() (netsim.Bandwidth, *Error) {
	t := p.next()
	b, err := netsim.ParseBandwidth(t.lower())
	if err != nil {
		return 0, p.needs(t, validBandwidths)
	}
	return b, nil
}

// validBandwidths describes the valid values of the header line "bandwidth".
const validBandwidths = "bits per second from 1kbit to 1000Gbit, or `unlimited`"

// bug reads the name of a seeded bug, or "none".
func (p *parser) bug() (string, *Error) {
	t := p.next()
	switch name := t.lower(); {
	case name == "none":
		return "", nil
	case isRule(name):
		return name, nil
	}
	return "", p.needs(t, "the name of a seeded bug, like perch, or `none`")
}

// limit reads a number from least to most, or the word zero, which stands for 0. unit names the things
// that the number counts, for the error.
func (p *parser) limit(zero string, least, most int, unit string) (int, *Error) {
	t := p.next()
	if t.lower() == zero {
		return 0, nil
	}
	n, err := strconv.ParseUint(t.lower(), 10, 31)
	if err != nil || int(n) < least || int(n) > most {
		return 0, p.needs(t, fmt.Sprintf("a number of %s from %d to %d, or `%s`", unit, least, most, zero))
	}
	return int(n), nil
}

func (p *parser) snapshot() (int, *Error) { return p.limit("none", MinSnapshot, MaxSnapshot, "bytes") }

func (p *parser) uncommitted() (int, *Error) { return p.limit("default", 1, MaxUncommitted, "bytes") }

func (p *parser) sessions() (int, *Error) {
	if _, ok := p.optional(tokWord, "registered"); ok {
		return DefaultSessions, nil
	}
	return p.limit("implicit", 1, MaxSessions, "sessions")
}

// knownFaults lists the valid values of the header line "faults".
const knownFaults = "`crash`, `partition`, `pause`, `disk` and `clock`, or `none`"

// faults reads families of faults, or "none", up to the end of the line.
func (p *parser) faults() (list []Fault, err *Error) {
	none := false
	for t := p.next(); ; t = p.next() {
		if t.kind == tokEnd {
			if list == nil && !none {
				return nil, p.needs(t, knownFaults)
			}
			return list, nil
		}
		for _, part := range splitList(t) {
			f := Fault(part.lower())
			switch {
			case f == "none" && list == nil:
				none = true
			case none || f == "none":
				return nil, p.fail(part, "`none` stands alone")
			case !slices.Contains(faults, f):
				return nil, p.needs(part, knownFaults)
			default:
				list = append(list, f)
			}
		}
	}
}
