package script

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
	"raftarium/raft"
)

// Config holds a run's settings. The zero value is not valid: start from [DefaultConfig].
type Config struct {
	Servers   int    // 1 to 25
	Clients   int    // 0 to MaxClients
	Seed      uint64 // seeds all randomness
	Latency   netsim.Range
	Loss      netsim.Ratio // probability of losing each message
	Duplicate netsim.Ratio
	Reorder   netsim.Ratio  // fraction of messages delayed so that others overtake them
	Disk      time.Duration // duration of one durable write
	For       time.Duration // length of the run; 0 is unlimited
	Without   []string      // rules that are switched off, in the order given
	// Bug names a seeded bug (cluster.Bug), which secretly switches off a rule. It's "" for none.
	Bug      string
	Workload Workload
	Keys     int     // number of keys in the workload, 1 to 10,000
	Faults   []Fault // kinds of random fault to inject
	Timing   raft.Timing
	// Snapshot is the log size, in bytes, at which a server takes a snapshot; 0 for never.
	Snapshot int
	// Sessions limits the session table (kv.ServerStart.Sessions), 1 to MaxSessions. With 0,
	// clients do not register and sessions never expire.
	Sessions int
	// Window is the maximum number of outstanding operations per client, 1 to MaxWindow.
	Window int
	// Uncommitted limits a leader's uncommitted commands, in bytes (raft.Limits). Above it, the leader tells clients
	// that it's busy. 0 selects the node's default.
	Uncommitted int
	Reads       kv.Reads // how servers answer Gets
	Given       Given    // initial disk contents
	// Bandwidth limits each link between servers, in each direction.
	Bandwidth netsim.Bandwidth
}

// Limits on Config values.
const (
	MaxServers = raft.MaxServers
	MaxClients = 100
	MaxKeys    = 10_000
	// MinSnapshot and MaxSnapshot bound a non-zero Config.Snapshot.
	MinSnapshot = 100
	MaxSnapshot = 1 << 30
	MaxSessions = 1_000
	MaxWindow   = 16
	// MaxUncommitted bounds Config.Uncommitted.
	MaxUncommitted = 1 << 30
	// DefaultSessions is the limit for `sessions registered`. It exceeds the usual number of
	// clients, so only unused sessions expire.
	DefaultSessions = 16
)

// DefaultConfig returns the defaults for `raftarium run`, in which five clients send requests continuously. For an idle
// cluster, pass Config{Servers: 3, Clients: 1} to cluster.Open, or use package tests/sim.
func DefaultConfig() Config {
	return Config{
		Servers: 5, Clients: 5, Seed: 1,
		Latency:  netsim.Range{Min: time.Millisecond, Max: 10 * time.Millisecond},
		Disk:     200 * time.Microsecond,
		For:      60 * time.Second,
		Workload: Mixed, Keys: 16, Window: 1,
		Timing: raft.DefaultTiming,
	}
}

// Workload selects the operations that idle clients start, in a closed loop.
type Workload string

// The workloads.
const (
	NoWorkload Workload = "none"   // only actions start operations
	Appends    Workload = "append" // unique Appends
	Mixed      Workload = "mixed"  // equal shares of Put, Append and Get
)

// Fault is a kind of random fault.
type Fault string

// The kinds of random fault.
const (
	FaultCrash     Fault = "crash"
	FaultPartition Fault = "partition"
	FaultPause     Fault = "pause"
	FaultDisk      Fault = "disk"  // slow, torn and full disks
	FaultClock     Fault = "clock" // clocks that run fast or slow
)

// Set parses a header or flag value into c, as in Set("latency", "1ms..10ms"). On failure it returns an *[Error] and
// leaves c unchanged.
func (c *Config) Set(name, value string) error {
	lower := strings.ToLower(name)
	header := lookup(headers, lower)
	if header == nil {
		return &Error{Found: lex.QuoteShort(name), Want: unknownHeader(lower, name)}
	}
	if err := c.readFlag(header, value); err != nil {
		err.Column = 0 // there is no line to point into
		return err
	}
	return nil
}

// readFlag parses a header's value as typed, falling back to its standard form. If both fail, it returns the rightmost
// error.
func (c *Config) readFlag(header *VerbInfo, value string) *Error {
	typed, err := scanOneLine(value)
	if err != nil {
		return err
	}
	readHeaderValue(arguments{scanner: typed, verb: header}, c)
	if !typed.failed() {
		return nil
	}

	// Only whole lines can be rewritten, so the value "5 %" of "loss" becomes "loss 5 %", and then "loss 5%".
	prefix := header.Name + " "
	form, ambiguous := standardForm(prefix+typed.line(), spelling.Header)
	if ambiguous != nil || !form.Changed() {
		return cmp.Or(errorOf(ambiguous), typed.err)
	}
	rewritten := newScanner(form.Text())
	readHeader(rewritten, c)
	if !rewritten.failed() {
		return nil
	}
	rewritten.err.Column = form.TypedColumn(rewritten.err.Column) - len(prefix) // relative to value, like typed.err
	return rightmostError(typed.err, rewritten.err)
}

// Value returns the named setting in the form that [Config.Set] accepts. It returns "" if the name is unknown or the
// line can be omitted.
func (c *Config) Value(name string) string {
	if setting := lookup(settings, name); setting != nil {
		return setting.field.print(c)
	}
	return ""
}

// Check validates c. If known is nil, rule and bug names aren't checked. The error is an *[Errors] whose elements name
// the offending headers.
func (c *Config) Check(known *Known) error {
	var errs Errors
	for _, err := range c.check(known) {
		errs.add(err)
	}
	return errs.errOrNil()
}

// check returns c's errors, each with its header field set.
func (c *Config) check(known *Known) []*Error {
	errs := c.checkSettings(known)
	errs.add(c.Given.check(c.Servers))
	return errs
}

// checkSettings checks the values that do not depend on other header lines.
func (c *Config) checkSettings(known *Known) errorList {
	var errs errorList
	errs.add("servers", checkCount("servers", c.Servers, 1, MaxServers))
	errs.add("clients", checkCount("clients", c.Clients, 0, MaxClients))
	errs.add("latency", checkLatency(c.Latency))
	errs.add("loss", checkRatio(c.Loss))
	errs.add("duplicate", checkRatio(c.Duplicate))
	errs.add("reorder", checkRatio(c.Reorder))
	if b := c.Bandwidth; b != 0 && (b < netsim.MinBandwidth || b > netsim.MaxBandwidth) {
		errs.add("bandwidth", errorAt(b.String(), "the bandwidth must be in %s", validBandwidths))
	}
	errs.add("disk", checkDuration(c.Disk, 0))
	errs.add("for", checkDuration(c.For, 0))
	if len(c.Without) > 0 {
		errs.add("without", checkRules(c.Without, known.rules(), false))
	}
	if c.Bug != "" {
		errs.add("bug", checkBug(c.Bug, known))
	}
	if !slices.Contains(WorkloadNames, string(c.Workload)) {
		errs.add("workload", errorAt(string(c.Workload), "a workload is %s", QuoteNames(WorkloadNames, "or")))
	}
	errs.add("keys", checkCount("keys", c.Keys, 1, MaxKeys))
	errs.add("faults", checkFaults(c.Faults))
	errs.add("heartbeat", checkDuration(c.Timing.Heartbeat, minTimer))
	errs.add("election", checkRange(netsim.Range{Min: c.Timing.ElectionMin, Max: c.Timing.ElectionMax}, minTimer))
	if n := c.Snapshot; n != 0 && (n < MinSnapshot || n > MaxSnapshot) {
		errs.add("snapshot", errorAt(fmt.Sprint(n), "the log size for a snapshot must be %d to %d bytes, or 0 for no snapshots", MinSnapshot, MaxSnapshot))
	}
	errs.add("reads", checkReads(c.Reads))
	errs.add("sessions", checkCount("sessions", c.Sessions, 0, MaxSessions))
	errs.add("window", checkCount("window", max(c.Window, 1), 1, MaxWindow))
	errs.add("uncommitted", checkCount("bytes", c.Uncommitted, 0, MaxUncommitted))
	return errs
}

// errorList collects configuration errors.
type errorList []*Error

// add tags a non-nil err with header and appends it. Inlining would bloat its callers, making them slow for WebAssembly
// engines to compile.
//
//go:noinline
func (l *errorList) add(header string, err *Error) {
	if err != nil {
		err.header = header
		*l = append(*l, err)
	}
}

// limits returns the limits that apply to a run's first step.
func (c *Config) limits(known *Known) limits {
	return limits{servers: FirstServers(min(c.Servers, MaxServers)), clients: c.Clients, rules: known.rules()}
}
