package script

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

const full = "\ufeff# A stale leader.\r\n" + `Servers 7
clients 3   # c1 to c3
seed 18446744073709551615
latency 2ms..20ms
loss 5%
duplicate 0.5%
reorder 1%
disk 1ms
for 0
without election-restriction, persistent-vote
bug perch
workload append
keys 4
faults crash,pause
heartbeat 20ms
election 100ms..200ms
snapshot 1000
sessions 3
window 4
uncommitted 500
reads lease
bandwidth 1.5 Mbps
at 0 partition s1 s2 | s3 s4 s5 s6 s7
	AT 1.5s event 8123 crash leader
at 1500ms note S1 cannot reach anybody # really
at 1m heal`

func TestParseReadsEverySettingAndStep(t *testing.T) {
	sc, err := Parse(strings.NewReader(full), "full.txt")
	if err != nil {
		t.Fatalf("parsing the scenario with every setting: %v", err)
	}
	want := Config{
		Servers: 7, Clients: 3, Seed: 1<<64 - 1,
		Latency: netsim.Range{Min: 2 * time.Millisecond, Max: 20 * time.Millisecond},
		Loss:    netsim.Percent(5), Duplicate: 5000, Reorder: netsim.Percent(1),
		Disk: time.Millisecond, For: 0,
		Without: []string{"election-restriction", "persistent-vote"}, Bug: "perch",
		Workload: Appends, Keys: 4, Faults: []Fault{FaultCrash, FaultPause},
		Timing:   raft.Timing{Heartbeat: 20 * time.Millisecond, ElectionMin: 100 * time.Millisecond, ElectionMax: 200 * time.Millisecond},
		Snapshot: 1000, Sessions: 3, Window: 4, Uncommitted: 500,
		Reads: kv.ReadsByLease, Bandwidth: 1_500_000,
	}
	sameConfig(t, "after parsing", sc.Config, want)
	steps := []Step{
		{Action: Partition{[][]Endpoint{{server(1), server(2)}, {server(3), server(4), server(5), server(6), server(7)}}}, Line: 24},
		{At: netsim.Time(1500 * time.Millisecond), Event: 8123, Action: Crash{Target{Leader: true}}, Line: 25},
		{At: netsim.Time(1500 * time.Millisecond), Action: Note{"S1 cannot reach anybody"}, Line: 26},
		{At: netsim.Time(time.Minute), Action: Heal{}, Line: 27},
	}
	if expect.Len(t, "parsed steps", sc.Steps, len(steps)) {
		for i, step := range steps {
			if expect.Equal(t, fmt.Sprintf("line number of %q", step), sc.Steps[i].Line, step.Line) {
				expect.DeepEqual(t, fmt.Sprintf("the step in line %d", step.Line), sc.Steps[i], step)
			}
		}
	}
	for _, h := range Headers() {
		if !sc.Set[h.Name] {
			t.Errorf("Scenario.Set[%q] = false, want true, because the file should have every setting", h.Name)
		}
	}
	if err := sc.Check(nil); err != nil {
		t.Errorf("Check refuses the valid scenario: %v", err)
	}
}

func TestFileOfCommentsIsTheDefaultRun(t *testing.T) {
	for _, text := range []string{"#", "\n\n# only this\n", "\ufeff# only this"} {
		sc, err := Parse(strings.NewReader(text), "")
		if err != nil {
			t.Fatalf("Parse(%q) failed: %v", text, err)
		}
		sameConfig(t, fmt.Sprintf("after Parse(%q)", text), sc.Config, DefaultConfig())
		expect.Len(t, fmt.Sprintf("steps of %q", text), sc.Steps, 0)
		expect.Len(t, fmt.Sprintf("explicit settings of %q", text), slices.Sorted(maps.Keys(sc.Set)), 0)
	}
}

func TestEmptyFileIsRefused(t *testing.T) {
	const want = "old.txt:1:1: found an empty file, but a scenario has lines like `servers 5` and `at 1s crash leader`"
	for _, text := range []string{"", "\n\n", "\ufeff", " \r\n\t", "\xff\xfe\r\x00\n\x00", "\u200b"} {
		if _, err := Parse(strings.NewReader(text), "old.txt"); err == nil || err.Error() != want {
			t.Errorf("Parse(%q): got the error %v, want %s", text, err, want)
		}
	}
}

func TestSettingNamesAreActionsAfterATime(t *testing.T) {
	sc, err := Parse(strings.NewReader("latency 5ms\nloss 1%\nclients 2\nwithout a\nat 0s latency 6ms\nat 0s loss 2%\nat 0s clients 4\nat 0s without b"), "")
	if err != nil {
		t.Fatalf("parsing settings that recur as actions: %v", err)
	}
	var got []string
	for _, s := range sc.Steps {
		got = append(got, s.Action.String())
	}
	if want := []string{"latency 6ms", "loss 2%", "clients 4", "without b"}; !slices.Equal(got, want) {
		t.Errorf("the lines with a time give the actions %q, want %q", got, want)
	}
	c := sc.Config
	expect.Equal(t, "initial latency", c.Latency, netsim.Exactly(5*time.Millisecond))
	expect.Equal(t, "initial loss", c.Loss, netsim.Percent(1))
	expect.Equal(t, "initial clients", c.Clients, 2)
	expect.DeepEqual(t, "initially disabled rules", c.Without, []string{"a"})
}

// sameConfig checks that two configurations are equal, and names each field that differs.
func sameConfig(t *testing.T, when string, got, want Config) bool {
	t.Helper()
	if reflect.DeepEqual(got, want) {
		return true
	}
	g, w := reflect.ValueOf(got), reflect.ValueOf(want)
	for i := range g.NumField() {
		expect.DeepEqual(t, "Config."+g.Type().Field(i).Name+" "+when, g.Field(i).Interface(), w.Field(i).Interface())
	}
	return false
}

// sameRun compares two scenarios and ignores line numbers.
func sameRun(t *testing.T, got, want *Scenario) {
	t.Helper()
	sameConfig(t, "after parsing", got.Config, want.Config)
	if len(got.Steps) != len(want.Steps) {
		t.Fatalf("got the steps\n%v\nwant\n%v", got.Steps, want.Steps)
	}
	for i := range got.Steps {
		a, b := got.Steps[i], want.Steps[i]
		a.Line, b.Line = 0, 0
		if !reflect.DeepEqual(a, b) {
			t.Fatalf("step %d is %+v, want %+v", i+1, a, b)
		}
	}
}

// everything is a scenario with every action of the table.
func everything() *Scenario {
	sc := &Scenario{Config: DefaultConfig()}
	for i, a := range actions {
		s := Step{At: netsim.Time(i/2) * 1_234_567, Action: a.action}
		if i%3 == 0 {
			s.Event = netsim.EventID(i + 1)
		}
		sc.Steps = append(sc.Steps, s)
	}
	return sc
}

func TestWrittenScenarioParsesBackEqual(t *testing.T) {
	parsed, err := Parse(strings.NewReader(full), "full.txt")
	if err != nil {
		t.Fatalf("parsing the scenario with every setting: %v", err)
	}
	bare := &Scenario{Config: DefaultConfig()}
	bare.Config.Clients, bare.Config.For, bare.Config.Disk = 0, 0, 0
	for name, sc := range map[string]*Scenario{"every setting": parsed, "every action": everything(), "zero values": bare} {
		t.Run(name, func(t *testing.T) {
			var buf bytes.Buffer
			n, err := sc.WriteTo(&buf)
			if err != nil {
				t.Fatalf("writing the scenario: %v", err)
			}
			if n != int64(buf.Len()) {
				t.Fatalf("WriteTo returns %d, want the %d bytes that it wrote", n, buf.Len())
			}
			first := buf.String()
			again, err := Parse(&buf, "again.txt")
			if err != nil {
				t.Fatalf("the written scenario doesn't parse: %v in\n%s", err, first)
			}
			sameRun(t, again, sc)
			var second strings.Builder
			if _, err := again.WriteTo(&second); err != nil {
				t.Fatalf("writing the scenario a second time: %v", err)
			}
			expect.Equal(t, "text after a second round trip", second.String(), first)
		})
	}
}

func TestWriteToUsesTheStandardLayout(t *testing.T) {
	sc := &Scenario{Config: DefaultConfig(), Steps: []Step{
		{At: netsim.Time(1500 * time.Millisecond), Action: Crash{Target{Leader: true}}},
		{At: netsim.Time(2 * time.Second), Event: 77, Action: Do{Client: 1, Op: kv.Op{Kind: kv.Append, Key: "x", Value: "two words"}}},
	}}
	sc.Config.Without = []string{"persistent-vote"}
	sc.Config.Faults = []Fault{FaultCrash, FaultPartition}
	const want = `servers 5
clients 5
seed 1
latency 1ms..10ms
loss 0%
duplicate 0%
reorder 0%
disk 200us
for 1m
without persistent-vote
workload mixed
keys 16
faults crash,partition
heartbeat 50ms
election 150ms..300ms
snapshot none
sessions implicit
window 1
uncommitted default
reads log

at 1.5s crash leader
at 2s event 77 append c1 x "two words"
`
	var b strings.Builder
	if _, err := sc.WriteTo(&b); err != nil {
		t.Fatalf("writing the scenario: %v", err)
	}
	expect.Equal(t, "written scenario", b.String(), want)
}

func TestWriteToRefusesUnrepresentableScenarios(t *testing.T) {
	at := func(d time.Duration, e netsim.EventID, a Action) Step {
		return Step{At: netsim.Time(d), Event: e, Action: a}
	}
	for name, c := range map[string]struct {
		want   string
		change func(*Scenario)
	}{
		"26 servers":      {"", func(s *Scenario) { s.Config.Servers = 26 }},
		"unknown server":  {`step 1: found "s26"`, func(s *Scenario) { s.Steps = []Step{at(0, 0, Crash{Target{IDs: []raft.ID{26}}})} }},
		"time goes back":  {"step 2: it is at 1s", func(s *Scenario) { s.Steps = []Step{at(2*time.Second, 0, Heal{}), at(time.Second, 0, Heal{})} }},
		"negative time":   {"step 1: it is at -1s", func(s *Scenario) { s.Steps = []Step{at(-time.Second, 0, Heal{})} }},
		"event goes back": {"step 2: it is at event 3", func(s *Scenario) { s.Steps = []Step{at(0, 4, Heal{}), at(0, 3, Heal{})} }},
		"line too long":   {"step 1: its line", func(s *Scenario) { s.Steps = []Step{at(0, 0, Note{strings.Repeat("x", maxLine)})} }},
	} {
		t.Run(name, func(t *testing.T) {
			sc := &Scenario{Config: DefaultConfig()}
			c.change(sc)
			var b strings.Builder
			n, err := sc.WriteTo(&b)
			if err == nil {
				t.Fatal("WriteTo succeeded, want an error")
			}
			expect.Contains(t, "WriteTo's error", err.Error(), c.want)
			expect.Equal(t, "WriteTo's byte count despite the error", n, 0)
			expect.Equal(t, "text written despite the error", b.String(), "")
		})
	}
}

func TestWriteToAndParsePropagateIOErrors(t *testing.T) {
	broken := errors.New("broken pipe")
	if _, err := Parse(iotest.ErrReader(broken), "cut.txt"); !errors.Is(err, broken) {
		t.Errorf("Parse: got the error %v, want it to wrap the reader's %q", err, broken)
	} else if !strings.HasPrefix(err.Error(), "cut.txt: ") {
		t.Errorf(`Parse: got the error %q, want the prefix "cut.txt: "`, err)
	}
	r, w := io.Pipe()
	r.CloseWithError(broken)
	if n, err := everything().WriteTo(w); !errors.Is(err, broken) || n != 0 {
		t.Errorf("WriteTo = %d, %v; want 0 and the writer's error %q", n, err, broken)
	}
}

func TestConfigSetStoresValidValuesAndRefusesOthers(t *testing.T) {
	c := DefaultConfig()
	for name, value := range map[string]string{
		"servers": "7", "clients": "0", "seed": "42", "latency": "1ms..10ms", "loss": "5%", "duplicate": "0.1%", "reorder": "1%",
		"disk": "200us", "for": "30s", "without": "a b", "workload": "none", "keys": "3", "faults": "crash,pause",
		"heartbeat": "10ms", "election": "50ms", "snapshot": "1000", "reads": "lease",
	} {
		if err := c.Set(name, value); err != nil {
			t.Errorf("Set(%q, %q) failed: %v", name, value, err)
		}
		if got := c.Value(name); got != value {
			t.Errorf("Value(%q) = %q, want the value just set, %q", name, got, value)
		}
	}
	expect.Equal(t, "value of an unknown setting", c.Value("nothing"), "")
	if err := c.Set("faults", "none"); err != nil {
		t.Fatalf("setting `faults none`: %v", err)
	}
	expect.Len(t, "faults after `faults none`", c.Faults, 0)
	expect.Equal(t, "Value after `faults none`", c.Value("faults"), "")
	if err := c.Set("snapshot", "none"); err != nil {
		t.Fatalf("setting `snapshot none`: %v", err)
	}
	expect.Equal(t, "Snapshot after `snapshot none`", c.Snapshot, 0)
	expect.Equal(t, "Value after `snapshot none`", c.Value("snapshot"), "")
	if err := c.Set("reads", "log"); err != nil {
		t.Fatalf("setting `reads log`: %v", err)
	}
	expect.Equal(t, "Reads after `reads log`", c.Reads, kv.ReadsByLog)
	expect.Equal(t, "Value after `reads log`", c.Value("reads"), "")
	for _, test := range [][3]string{
		{"sessions", "registered", "16"}, {"sessions", "2", "2"}, {"sessions", "implicit", ""},
		{"window", "2", "2"}, {"window", "1", ""}, {"uncommitted", "9", "9"}, {"uncommitted", "default", ""},
	} {
		if err := c.Set(test[0], test[1]); err != nil || c.Value(test[0]) != test[2] {
			t.Errorf("after Set(%q, %q): got the value %q and the error %v, want %q", test[0], test[1], c.Value(test[0]), err, test[2])
		}
	}
	before := c
	for _, test := range [][3]string{
		{"servers", "26", "found \"26\", but `servers` takes a number from 1 to 25, like `servers 5`"},
		{"latency", "5", "found \"5\", but a duration needs a unit: `5ms` or `5s`"},
		{"election", "0", "found \"0\", but it must be from 100us to 1000h"},
		{"without", "", "found the end of the line, but `without` takes rule names, like `without election-restriction`"},
		{"snapshot", "99", "found \"99\", but `snapshot` takes a number of bytes from 100 to 1073741824, or `none`, like `snapshot 1000` or `snapshot none`"},
		{"sessions", "0", "found \"0\", but `sessions` takes a number of sessions from 1 to 1000, or `implicit`, like `sessions 3`, `sessions registered` or `sessions implicit`"},
		{"window", "17", "found \"17\", but `window` takes a number from 1 to 16, like `window 4`"},
		{"reads", "quorum", "found \"quorum\", but `reads` takes `log`, `index` or `lease`, like `reads index` or `reads lease`"},
		{"latncy", "5ms", "found \"latncy\", but no setting has that name; did you mean `latency`?"},
	} {
		if err := c.Set(test[0], test[1]); err == nil || err.Error() != test[2] {
			t.Errorf("Set(%q, %q): got the error %v, want %s", test[0], test[1], err, test[2])
		}
	}
	sameConfig(t, "after refused values", c, before)
}

func TestParseConfigLineReadsExactlyOneSetting(t *testing.T) {
	c := DefaultConfig()
	name, err := ParseConfigLine(&c, "Keys 9 # comment")
	expect.Equal(t, "setting name in `Keys 9 # comment`", name, "keys")
	expect.Equal(t, "error for `Keys 9 # comment`", err, nil)
	expect.Equal(t, "Keys after `Keys 9 # comment`", c.Keys, 9)
	if _, err := ParseConfigLine(&c, "keys 9\nkeys 8"); err == nil {
		t.Error("ParseConfigLine accepts two lines, want an error")
	}
	_, err = ParseConfigLine(&c, "  ")
	expect.Equal(t, "error of an empty line", fmt.Sprint(err), "column 3: found the end of the line, but expected a setting, like `servers 5`")
}

func TestVerbsDescribeEveryAction(t *testing.T) {
	infos := Verbs()
	for _, v := range infos {
		if v.Usage == "" {
			t.Errorf("verb %s: it has no usage", v.Name)
		}
		if v.Help == "" {
			t.Errorf("verb %s: it has no help", v.Name)
		}
		if len(v.Examples) == 0 {
			t.Errorf("verb %s: it has no examples", v.Name)
		}
		if !strings.HasPrefix(v.Usage, v.Name) {
			t.Errorf("verb %s: the usage %q doesn't start with the verb", v.Name, v.Usage)
		}
		for _, ex := range v.Examples {
			a, err := ParseAction(ex)
			if err != nil {
				t.Fatalf("parsing the example %q: %v", ex, err)
			}
			expect.Equal(t, fmt.Sprintf("example %q: verb", ex), a.Verb(), v.Name)
			if ex != a.String() && ex != "fire 5" {
				t.Errorf("example %q: it prints as %q, want it unchanged", ex, a)
			}
		}
		for _, m := range v.synonyms {
			if got := suggestName(m, verbs); got != v.Name {
				t.Errorf("the suggestion for the synonym %q is %q, want %q", m, got, v.Name)
			}
		}
	}
	expect.DeepEqual(t, "names from Verbs(), which must be sorted and unique", names(infos), slices.Compact(slices.Sorted(slices.Values(names(infos)))))
}

func TestEachSettingsExamplesParse(t *testing.T) {
	for _, v := range Headers() {
		for _, ex := range v.Examples {
			c := DefaultConfig()
			if name, err := ParseConfigLine(&c, ex); err != nil || name != v.Name {
				t.Errorf("ParseConfigLine(%q) = %q, %v; want the setting %q", ex, name, err, v.Name)
			}
		}
	}
}

func TestVerbsReturnsACopy(t *testing.T) {
	Verbs()[0].Examples[0] = "changed"
	if Verbs()[0].Examples[0] == "changed" {
		t.Error("changing the result of Verbs() changed the next result, want a copy")
	}
}

func TestResolveNamesEachServerOnce(t *testing.T) {
	for _, test := range []struct {
		target Target
		leader raft.ID
		want   []raft.ID
	}{
		{Target{All: true}, 2, []raft.ID{1, 2, 3}},
		{Target{Leader: true}, 2, []raft.ID{2}},
		{Target{Leader: true}, raft.None, nil},
		{Target{Leader: true, IDs: []raft.ID{3, 2}}, 2, []raft.ID{2, 3}},
		{Target{IDs: []raft.ID{3, 1}}, 3, []raft.ID{3, 1}},
	} {
		if got := test.target.Resolve(FirstServers(3), test.leader); !slices.Equal(got, test.want) {
			t.Errorf("the target %q with leader %s resolves to %v, want %v", test.target, test.leader, got, test.want)
		}
	}
}

func TestStepParsesAndPrints(t *testing.T) {
	for _, line := range []string{"at 1.5s crash s1", "at 0s event 9 heal", "at 1h note x"} {
		if s, err := ParseStep(line); err != nil || s.String() != line {
			t.Errorf("ParseStep(%q) = %q, %v; want the same line back", line, s, err)
		}
	}
	if s, err := ParseStep("crash s1"); err == nil {
		t.Errorf("`crash s1`, which has no time, parses as %q, want an error", s)
	}
}

// long is a scenario with n steps.
func long(n int) string {
	var b strings.Builder
	b.WriteString("servers 5\n")
	for i := range n {
		switch i % 4 {
		case 0:
			fmt.Fprintf(&b, "at %dms event %d partition s1 s2 | s3 s4 s5\n", i, i+1)
		case 1:
			fmt.Fprintf(&b, "at %dms append c1 x \"value %d\"\n", i, i)
		case 2:
			fmt.Fprintf(&b, "at %dms latency 1ms..10ms  # slower\n", i)
		default:
			fmt.Fprintf(&b, "at %dms heal\n", i)
		}
	}
	return b.String()
}

func TestParseHandlesHundredThousandLines(t *testing.T) {
	slow.Test(t, "reads a very long file")
	sc, err := Parse(strings.NewReader(long(100_000)), "long.txt")
	if err != nil {
		t.Fatalf("parsing 100,000 valid steps: %v", err)
	}
	if len(sc.Steps) != 100_000 {
		t.Fatalf("got %d steps, want 100000", len(sc.Steps))
	}
	if err := sc.Check(&Known{Rules: []string{"a"}}); err != nil {
		t.Errorf("Check refuses the valid scenario: %v", err)
	}
	last := sc.Steps[99_999]
	expect.Equal(t, "the last step's line", last.Line, 100_001)
	expect.Equal(t, "the last step", last.String(), "at 1m39.999s heal")
	bad := strings.ReplaceAll(long(100_000), "heal", "heel")
	var errs *Errors
	if _, err := Parse(strings.NewReader(bad), "bad.txt"); !errors.As(err, &errs) {
		t.Fatalf("25,000 mistakes give %v, want *Errors", err)
	}
	expect.Equal(t, "errors listed for 25,000 mistakes", len(errs.List), maxErrors)
	expect.Equal(t, "errors only counted (Errors.More)", errs.More, 25_000-maxErrors)
}

// A short link can unpack to a million lines, and parsing them blocks the page.
func TestExcessErrorsAreOnlyCounted(t *testing.T) {
	const lines = 1000
	for name, line := range map[string]string{"unknown setting": "foo\n", "unknown action": "at 1s heel\n", "below the steps": "heel\n"} {
		text := strings.Repeat(line, lines)
		if name == "below the steps" {
			text = "at 1s heal\n" + text
		}
		allocs := testing.AllocsPerRun(1, func() {
			var errs *Errors
			if _, err := Parse(strings.NewReader(text), "bad.txt"); !errors.As(err, &errs) {
				t.Errorf("%s: Parse gives the error %v, want *Errors", name, err)
			} else if errs.More != lines-maxErrors {
				t.Errorf("%s: Errors.More = %d for %d bad lines, want %d", name, errs.More, lines, lines-maxErrors)
			}
		})
		if allocs > 5*lines {
			t.Errorf("%s: Parse makes %.1f allocations per bad line, want at most 5", name, allocs/lines)
		}
	}
}

func TestExcessRuleErrorsAreOnlyCounted(t *testing.T) {
	const lines = 1000
	sc, err := Parse(strings.NewReader(strings.Repeat("at 1s without electin-restriction\n", lines)), "bad.txt")
	if err != nil {
		t.Fatalf("parsing misspelled rules, which only Check should refuse: %v", err)
	}
	known := &Known{Rules: []string{"election-restriction", "current-term-commit", "election-reset"}}
	allocs := testing.AllocsPerRun(1, func() {
		var errs *Errors
		if err := sc.Check(known); !errors.As(err, &errs) {
			t.Errorf("Check of misspelled rules gives the error %v, want *Errors", err)
		} else if errs.More != lines-maxErrors {
			t.Errorf("Errors.More = %d for %d misspelled rules, want %d", errs.More, lines, lines-maxErrors)
		}
	})
	if allocs > 5*lines {
		t.Errorf("Check makes %.1f allocations per misspelled rule, want at most 5", allocs/lines)
	}
}

func BenchmarkParse(b *testing.B) {
	for _, n := range []int{1000, 10_000, 100_000} {
		text := long(n)
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			b.SetBytes(int64(len(text)))
			b.ReportAllocs()
			for b.Loop() {
				if _, err := Parse(strings.NewReader(text), ""); err != nil {
					b.Fatalf("parsing valid steps: %v", err)
				}
			}
		})
	}
}
