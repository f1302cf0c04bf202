package script

import (
	"cmp"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// generator produces random values, often at the limits of their range.
type generator struct{ *rand.Rand }

func (g generator) number(lo, hi int) int {
	edges := []int{lo, lo + 1, hi - 1, hi, 9, 10, 11, 99, 100, 101, 1000}
	if n := edges[g.IntN(len(edges))]; g.IntN(2) == 0 && n >= lo && n <= hi {
		return n
	}
	return lo + g.IntN(hi-lo+1)
}

func (g generator) duration(least time.Duration) time.Duration {
	units := []time.Duration{1, time.Microsecond, time.Millisecond, time.Second, time.Minute, time.Hour}
	unit := units[g.IntN(len(units))]
	d := time.Duration(g.number(0, 1000)) * unit
	switch g.IntN(4) {
	case 0:
		d += time.Duration(g.number(0, 59)) * units[g.IntN(len(units))]
	case 1:
		d--
	}
	return min(max(d, least), MaxDuration)
}

func (g generator) interval(least time.Duration) netsim.Range {
	a, b := g.duration(least), g.duration(least)
	return netsim.Range{Min: min(a, b), Max: max(a, b, minLatency)}
}

func (g generator) ratio() netsim.Ratio { return netsim.Ratio(g.number(0, int(netsim.Always))) }

func (g generator) text() string {
	const letters = "ax9 .,;:=%#|->\\\"'“”‘’«»`/\t\n\x00\x1b\u00a0\u200b\u200dü世🐟\xff"
	var b strings.Builder
	for range g.IntN(6) {
		i := g.IntN(len(letters))
		b.WriteString(letters[i : i+1+g.IntN(len(letters)-i)%4]) // perhaps a part of a character
	}
	return b.String()
}

// label returns the label of a move.
func (g generator) label() string {
	return "A" + strings.NewReplacer(",", "", ";", "").Replace(g.text()) + "!"
}

func (g generator) ids() []raft.ID {
	ids := FirstServers(MaxServers)
	g.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	return ids[:g.number(1, MaxServers)]
}

func (g generator) target() Target {
	switch g.IntN(4) {
	case 0:
		return Target{All: true}
	case 1:
		return Target{Leader: true}
	case 2:
		return Target{Leader: true, IDs: g.ids()}
	}
	return Target{IDs: g.ids()}
}

func (g generator) link() (from, to Endpoint) {
	ids := g.ids()
	if len(ids) < 2 {
		return server(ids[0]), client(g.client())
	}
	return server(ids[0]), server(ids[1])
}

func (g generator) client() kv.ClientID { return kv.ClientID(g.number(1, MaxClients)) }

func (g generator) rules() []string {
	all := []string{"a", "pre-vote", "9", "election-restriction", "none-of-them"}
	g.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all[:g.number(1, len(all))]
}

func (g generator) groups() (groups [][]Endpoint) {
	ids := g.ids()
	for len(ids) > 0 {
		n := g.number(1, len(ids))
		var group []Endpoint
		for _, id := range ids[:n] {
			group = append(group, server(id))
		}
		groups, ids = append(groups, group), ids[n:]
	}
	groups[0] = append(groups[0], client(g.client()))
	return groups
}

// action returns a random action with a verb. Only verbs whose arguments have special ranges, or depend
// on each other, need a case here.
func (g generator) action(verb string) Action {
	from, to := g.link()
	named := Target{IDs: g.ids()}
	joint := g.IntN(2) == 0
	switch verb {
	case "ask":
		return g.ask()
	case "expect":
		return Expect{g.fact()}
	case "when":
		inner := verbs[g.IntN(len(verbs))].Name
		if inner == "press" || lookup(taskVerbs, inner) != nil {
			inner = "hide"
		}
		return When{g.fact(), g.action(inner)}
	case "move":
		if joint {
			return Move{Standard: standardMoves[g.IntN(len(standardMoves)):]}
		}
		if g.IntN(2) == 0 {
			return Move{Label: g.label(), Action: Do{Client: g.client(), Op: kv.Op{Kind: kv.Put, Key: g.text(), Value: g.text()}}, ViaLeader: true}
		}
		return Move{Label: g.label(), Action: g.action([]string{"get", "cut", "partition", "lose", "timeout"}[g.IntN(5)])}
	case "turn":
		return Turn{min(g.duration(shortestTurn), longestTurn)}
	case "goal":
		return Goal{[]Fact{g.fact(), g.fact()}, g.text() + "!"}
	case "deadend":
		return DeadEnd{[]Fact{g.fact()}, g.text() + "!"}
	case "solution":
		return Solution{[]string{g.label(), g.label()}}
	case "moment":
		return Moment{g.text() + "!", "{server}" + g.text()}
	case "flaw":
		return Flaw{g.text() + "!", "!" + g.text()}
	case "hide":
		return Hide{Parts(g.IntN(int(allParts) + 1))}
	case "press":
		label := []rune(g.text())
		return Press{string(label[:min(len(label), maxLabel-1)]) + "!"}
	case "append":
		return Do{Client: g.client(), Via: raft.ID(g.IntN(3)), Op: kv.Op{Kind: kv.Append, Key: g.text(), Value: g.text()}}
	case "put":
		return Do{Client: g.client(), Via: raft.ID(g.IntN(3)), Op: kv.Op{Kind: kv.Put, Key: g.text(), Value: g.text()}}
	case "get":
		return Do{Client: g.client(), Via: raft.ID(g.IntN(3)), Op: kv.Op{Kind: kv.Get, Key: g.text()}}
	case "cas":
		return Do{Client: g.client(), Via: raft.ID(g.IntN(3)), Op: kv.Op{Kind: kv.CompareAndSwap, Key: g.text(), Old: g.text(), Value: g.text()}}
	case "clients":
		return Clients{g.number(0, MaxClients)}
	case "clock":
		return Clock{g.target(), netsim.Drift(g.number(int(netsim.MinDrift), int(netsim.MaxDrift)))}
	case "drop":
		return Drop{netsim.EventID(1 + g.Uint64()>>g.IntN(64)&^(1<<63)), g.Uint32() >> g.IntN(64)}
	case "fire":
		return Fire{g.number(1, MaxClients), g.text(), Token(g.number(0, 1000))}
	case "latency":
		if joint {
			return Latency{Range: g.interval(0)}
		}
		return Latency{Range: g.interval(0), From: from, To: to}
	case "load":
		return Load{workloads[g.IntN(len(workloads))], g.number(0, MaxKeys)}
	case "lose":
		return LoseReply{kv.ClientID(g.IntN(2)) * g.client()}
	case "reads":
		return Reads{kv.Reads(g.IntN(3))}
	case "reorder":
		if joint {
			return Reorder{Ratio: g.ratio()}
		}
		return Reorder{g.ratio(), g.interval(0)}
	case "forget":
		return Forget{named.IDs[0], g.number(1, maxIndex)}
	case "corrupt":
		return Corrupt{named.IDs[0], joint, raft.Index(g.number(1, maxIndex))}
	}
	return g.variation(lookup(verbs, verb))
}

// variation returns an example of a verb with random arguments that fit a run.
func (g generator) variation(verb *VerbInfo) Action {
	example, err := ParseAction(verb.Examples[g.IntN(len(verb.Examples))])
	if err != nil {
		panic(err)
	}
	const tries = 1000
	for range tries {
		v := reflect.New(reflect.TypeOf(example)).Elem()
		for i := range v.NumField() {
			v.Field(i).Set(reflect.ValueOf(g.argument(reflect.ValueOf(example).Field(i).Interface())))
		}
		if a := v.Interface().(Action); check(a, anyRun) == nil {
			return a
		}
	}
	panic("no random arguments fit the verb " + verb.Name)
}

// argument returns a random value of the type of an example, or else the example.
func (g generator) argument(example any) any {
	switch example.(type) {
	case Target:
		return g.target()
	case raft.ID:
		return g.ids()[0]
	case kv.ClientID:
		return g.client()
	case Endpoint:
		_, to := g.link()
		return to
	case [][]Endpoint:
		return g.groups()
	case bool:
		return g.IntN(2) == 0
	case string:
		return g.text()
	case []string:
		return g.rules()
	case time.Duration:
		return g.duration(0)
	case netsim.Ratio:
		return g.ratio()
	}
	return example
}

func TestEveryActionReadsBackAsItPrints(t *testing.T) {
	g := generator{rand.New(rand.NewPCG(1, 1))}
	for _, verb := range Verbs() {
		t.Run(verb.Name, func(t *testing.T) {
			for range 300 {
				s := Step{At: netsim.Time(g.duration(0)), Action: g.action(verb.Name)}
				if g.IntN(2) == 0 {
					s.Event = netsim.EventID(g.number(1, 1<<40))
				}
				line := s.String()
				got, err := ParseStep(line)
				if err != nil {
					t.Fatalf("the printed step %q doesn't parse: %v\noriginal: %#v", line, err, s)
				} else if !reflect.DeepEqual(got, s) {
					t.Fatalf("the printed step %q parses as a different step, %q:\n got %#v\nwant %#v", line, got, got, s)
				}
			}
		})
	}
}

// config returns a random configuration.
func (g generator) config() Config {
	election := g.interval(minTimer)
	c := Config{
		Servers: g.number(1, MaxServers), Clients: g.number(0, MaxClients), Seed: g.Uint64() >> g.IntN(64),
		Latency: g.interval(0), Loss: g.ratio(), Duplicate: g.ratio(), Reorder: g.ratio(),
		Disk: g.duration(0), For: g.duration(0), Workload: workloads[g.IntN(len(workloads))], Keys: g.number(1, MaxKeys),
		Timing:   raft.Timing{Heartbeat: g.duration(minTimer), ElectionMin: election.Min, ElectionMax: election.Max},
		Sessions: g.number(0, MaxSessions), Window: g.number(1, MaxWindow), Uncommitted: g.number(0, MaxUncommitted),
		Reads: kv.Reads(g.IntN(3)),
	}
	if g.IntN(2) == 0 {
		c.Bandwidth = max(netsim.Bandwidth(g.Int64N(int64(netsim.MaxBandwidth))>>g.IntN(32)), netsim.MinBandwidth)
	}
	if g.IntN(2) == 0 {
		c.Snapshot = g.number(MinSnapshot, MaxSnapshot)
	}
	if g.IntN(2) == 0 {
		c.Without, c.Bug = g.rules(), "perch"
	}
	if g.IntN(2) == 0 {
		c.Faults = slices.Clone(faults[:g.number(1, len(faults))])
	}
	return c
}

func TestEveryConfigurationReadsBackAsItPrints(t *testing.T) {
	g := generator{rand.New(rand.NewPCG(2, 2))}
	for range slow.Count(200, 1000) {
		want := g.config()
		// Each parsed value must replace the previous one.
		got := g.config()
		for _, h := range Headers() {
			value := cmp.Or(lookup(settings, h.Name).field.savedValue(&want), "none")
			if h.Name == "bandwidth" {
				value = want.Bandwidth.String()
			}
			if err := got.Set(h.Name, value); err != nil {
				t.Fatalf("Set(%q, %q) failed: %v", h.Name, value, err)
			}
		}
		if !sameConfig(t, "after calling Set with each printed value", got, want) {
			t.FailNow()
		}
		var file strings.Builder
		if _, err := (&Scenario{Config: want}).WriteTo(&file); err != nil {
			t.Fatalf("writing the configuration %+v: %v", want, err)
		}
		if !sameConfig(t, "after writing and parsing", parsed(t, file.String()).Config, want) {
			t.Fatalf("the written file is\n%s", &file)
		}
	}
}
