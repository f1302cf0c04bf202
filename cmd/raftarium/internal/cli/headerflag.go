package cli

import (
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster/script"
)

// isRandomizedHeader reports whether a hunt picks the named header's value at random for each run.
func isRandomizedHeader(name string) bool {
	return name != "seed" && name != "bug" && slices.ContainsFunc(script.Headers(), func(h script.VerbInfo) bool { return h.Name == name })
}

// HeaderFlag is the pflag.Value for a header flag. Repeating the flag appends to a list, and replaces any other kind of
// value.
type HeaderFlag struct {
	Text        string
	isList      bool
	placeholder string
}

// String returns the value as it was typed.
func (s *HeaderFlag) String() string { return s.Text }

// Type returns the placeholder for the help.
func (s *HeaderFlag) Type() string { return s.placeholder }

// Set replaces the value, or extends it if the flag takes a list.
func (s *HeaderFlag) Set(text string) error {
	if s.isList && s.Text != "" {
		text = s.Text + "," + text
	}
	s.Text = text
	return nil
}

// headerFlagHelp holds each header flag's placeholder and usage text. These are shorter than in the reference manual,
// so that most flags fit on one line.
var headerFlagHelp = map[string]struct{ placeholder, usage string }{
	"servers":     {"N", "number of servers, 1 to 25"},
	"clients":     {"N", "number of clients, 0 to 100"},
	"seed":        {"N", "random seed"},
	"for":         {"DURATION", "length of the run"},
	"workload":    {"KIND", "what the clients do: " + words.Join(script.WorkloadNames, "or")},
	"keys":        {"N", "keys in the workload, 1 to 10000"},
	"faults":      {"KIND,...", strings.Join(script.FaultNames, ", ") + ", or none"},
	"loss":        {"PERCENT", "percentage of messages that are lost"},
	"duplicate":   {"PERCENT", "percentage of messages that arrive twice"},
	"reorder":     {"PERCENT", "percentage of messages that are overtaken"},
	"latency":     {"RANGE", "travel time of a message"},
	"bandwidth":   {"RATE", "speed of each link between servers, like 10Mbit"},
	"disk":        {"DURATION", "time that a durable write takes"},
	"without":     {"RULE,...", "switch off these rules of Raft"},
	"bug":         {"NAME", "run with this seeded bug"},
	"heartbeat":   {"DURATION", "interval between heartbeats"},
	"election":    {"RANGE", "election timeout"},
	"reads":       {"KIND", "how a Get is served: " + words.Join(script.ReadsNames, "or") + " (default " + kv.ReadsByLog.String() + ")"},
	"snapshot":    {"BYTES", "log size that triggers a snapshot, or none"},
	"sessions":    {"KIND", "how servers remember clients: implicit, registered, or N to keep only the N most recent"},
	"window":      {"N", "operations in flight per client, 1 to 16"},
	"uncommitted": {"BYTES", "a leader refuses clients once this many bytes are uncommitted"},
}

// AddHeaderFlag defines a header flag with the given default value.
func AddHeaderFlag(f *pflag.FlagSet, name, value string) *HeaderFlag {
	help := headerFlagHelp[name]
	v := &HeaderFlag{Text: value, placeholder: help.placeholder}
	if name == "without" || name == "faults" {
		v.isList = true
		v.Text = ""
	}
	f.Var(v, name, help.usage)
	return v
}
