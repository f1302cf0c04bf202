package script

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

func server(id raft.ID) Endpoint     { return Endpoint{Server: id} }
func client(id kv.ClientID) Endpoint { return Endpoint{Client: id} }

// Actions in their canonical lines, and as people may write them.
var actions = []struct {
	line   string
	action Action
	same   []string
}{
	{"partition s1 s2 | s3 s4 s5",
		Partition{[][]Endpoint{{server(1), server(2)}, {server(3), server(4), server(5)}}},
		[]string{"partition s1 s2|s3 s4 s5", "  PARTITION\tS1 S2 |S3 S4 S5  # slice", "partition s1 s2| s3 s4 s5\r\n"}},
	{"partition s1 c1", Partition{[][]Endpoint{{server(1), client(1)}}}, nil},
	{"isolate s1 s2", Isolate{Target{IDs: []raft.ID{1, 2}}}, nil},
	{"isolate leader", Isolate{Target{Leader: true}}, []string{"Isolate Leader"}},
	{"isolate leader s2", Isolate{Target{Leader: true, IDs: []raft.ID{2}}}, []string{"isolate s2 leader"}},
	{"bridge s3", Bridge{3}, nil},
	{"transfer s3", Transfer{3}, nil},
	{"expire c1", Expire{1}, []string{"EXPIRE C1", "expire c1 # its session"}},
	{"cut s1 s2", Cut{From: server(1), To: server(2)}, nil},
	{"cut c1 s2", Cut{From: client(1), To: server(2)}, nil},
	{"cut s1 -> s2", Cut{From: server(1), To: server(2), OneWay: true}, []string{"cut s1->s2", "cut s1 ->s2", "cut s1-> s2"}},
	{"mend s1 s2", Mend{From: server(1), To: server(2)}, nil},
	{"mend s1 -> c2", Mend{From: server(1), To: client(2), OneWay: true}, []string{"mend s1->c2"}},
	{"resend s2 -> s3", Resend{server(2), server(3)}, []string{"Resend S2→S3", "resend s2->s3", "resend from s2 to s3"}},
	{"resend c1 -> s1", Resend{client(1), server(1)}, nil},
	{"heal", Heal{}, []string{"HEAL", "heal # everything"}},
	{"crash s1", Crash{Target{IDs: []raft.ID{1}}}, nil},
	{"crash leader", Crash{Target{Leader: true}}, nil},
	{"crash all", Crash{Target{All: true}}, []string{"crash ALL"}},
	{"restart s25", Restart{Target{IDs: []raft.ID{25}}}, nil},
	{"restart all", Restart{Target{All: true}}, nil},
	{"pause s1 s2", Pause{Target{IDs: []raft.ID{1, 2}}}, nil},
	{"resume s1", Resume{Target{IDs: []raft.ID{1}}}, nil},
	{"timeout s1 s2", Timeout{Target{IDs: []raft.ID{1, 2}}}, nil},
	{"add s6", Add{Target{IDs: []raft.ID{6}}, false}, []string{"ADD S6"}},
	{"add s6 s7", Add{Target{IDs: []raft.ID{6, 7}}, false}, nil},
	{"promote s6 joint force", Promote{Target{IDs: []raft.ID{6}}, true, true}, []string{"promote s6 force joint"}},
	{"remove s2 force", Remove{Target{IDs: []raft.ID{2}}, false, true}, []string{"Remove S2 FORCE"}},
	{"promote s6 joint", Promote{Target{IDs: []raft.ID{6}}, true, false}, []string{"promote s6 JOINT"}},
	{"demote leader joint force", Demote{Target{Leader: true}, true, true}, []string{"demote leader force joint"}},
	{"promote all", Promote{Target{All: true}, false, false}, nil},
	{"remove leader s2", Remove{Target{Leader: true, IDs: []raft.ID{2}}, false, false}, []string{"remove s2 leader"}},
	{"remove leader joint", Remove{Target{Leader: true}, true, false}, nil},
	{"expect not s1 leads", Expect{Fact{Kind: FactLeads, Not: true, Server: 1}}, nil},
	{"when leaders 2 heal", When{Fact{Kind: FactLeaders, N: 2}, Heal{}}, nil},
	{`ask "1?" "2" "3" | right "4" "5"`, Ask{"1?", []Choice{{"2", "3", false}, {"4", "5", true}}}, nil},
	{"drop 1234", Drop{Message: 1234}, []string{"drop 01234"}},
	{"drop 1234 checksum 56789", Drop{1234, 56789}, nil},
	{"append c1 x hello", Do{Client: 1, Op: kv.Op{Kind: kv.Append, Key: "x", Value: "hello"}}, []string{`append c1 "x" "hello"`}},
	{`append c1 x "hello world"`, Do{Client: 1, Op: kv.Op{Kind: kv.Append, Key: "x", Value: "hello world"}}, nil},
	{`append c1 x "a|b"`, Do{Client: 1, Op: kv.Op{Kind: kv.Append, Key: "x", Value: "a|b"}}, nil},
	{`append c1 "#" "a->b"`, Do{Client: 1, Op: kv.Op{Kind: kv.Append, Key: "#", Value: "a->b"}}, nil},
	{`put c2 x ""`, Do{Client: 2, Op: kv.Op{Kind: kv.Put, Key: "x"}}, nil},
	{`put c2 Ключ "a\nb\x00\xff\""`, Do{Client: 2, Op: kv.Op{Kind: kv.Put, Key: "Ключ", Value: "a\nb\x00\xff\""}}, nil},
	{`put c2 x "a\x00"`, Do{Client: 2, Op: kv.Op{Kind: kv.Put, Key: "x", Value: "a\x00"}}, nil},
	{`put c2 x "a\xff"`, Do{Client: 2, Op: kv.Op{Kind: kv.Put, Key: "x", Value: "a\xff"}}, nil},
	{"get c100 x", Do{Client: 100, Op: kv.Op{Kind: kv.Get, Key: "x"}}, nil},
	{"fire 5 x", Fire{5, "x", ""}, []string{"fire 5"}},
	{`fire 5 "a b"`, Fire{5, "a b", ""}, nil},
	{"fire 5 x from Ab", Fire{5, "x", "Ab"}, []string{"Fire 5, x FROM Ab"}},
	{"lose reply", LoseReply{}, []string{"Lose the next reply"}},
	{"lose reply c2", LoseReply{2}, []string{"lose the next reply to client 2"}},
	{"load mixed 16", Load{Mixed, 16}, nil},
	{"load append 1", Load{Appends, 1}, nil},
	{"load none", Load{Workload: NoWorkload}, []string{"load NONE"}},
	{"clients 7", Clients{7}, nil},
	{"reads lease", Reads{kv.ReadsByLease}, []string{"Reads LEASE"}},
	{"reads log", Reads{}, nil},
	{"clients 0", Clients{}, nil},
	{"latency 1ms..10ms", Latency{Range: netsim.Range{Min: time.Millisecond, Max: 10 * time.Millisecond}}, []string{"latency 1000us..0.01s"}},
	{"latency 0s..1us", Latency{Range: netsim.Range{Max: time.Microsecond}}, []string{"latency 0..1µs"}},
	{"latency s1 c2 80ms", Latency{Range: netsim.Exactly(80 * time.Millisecond), From: server(1), To: client(2)}, nil},
	{"loss 5%", Loss{netsim.Percent(5)}, nil},
	{"duplicate 0.25%", Duplicate{2500}, []string{"duplicate 0.2500%"}},
	{"reorder 100%", Reorder{Ratio: netsim.Always}, nil},
	{"reorder 5% 200ms..2s", Reorder{50_000, netsim.Range{Min: 200 * time.Millisecond, Max: 2 * time.Second}}, []string{"reorder 5% 200ms..2000ms"}},
	{"loss 0%", Loss{}, []string{"loss 0"}},
	{"disk 200us", Disk{200 * time.Microsecond}, []string{"disk 200µs", "disk 0.2ms"}},
	{"disk s1 20ms", SlowDisk{Target{IDs: []raft.ID{1}}, 20 * time.Millisecond}, []string{"disk S1 0.02s"}},
	{"disk leader s2 5ms", SlowDisk{Target{Leader: true, IDs: []raft.ID{2}}, 5 * time.Millisecond}, []string{"disk s2 leader 5ms"}},
	{"disk all 0s", SlowDisk{Target{All: true}, 0}, []string{"disk all 0"}},
	{"tear s1", Tear{Target{IDs: []raft.ID{1}}}, nil},
	{"wipe s1", Wipe{Target{IDs: []raft.ID{1}}}, nil},
	{"forget s2 3", Forget{2, 3}, nil},
	{"corrupt s2 nextIndex 1", Corrupt{2, false, 1}, nil},
	{"corrupt s2 matchIndex 0", Corrupt{2, true, 0}, nil},
	{"tear all", Tear{Target{All: true}}, nil},
	{"fill leader", Fill{Target{Leader: true}}, nil},
	{"free s1 s2", Free{Target{IDs: []raft.ID{1, 2}}}, nil},
	{"clock s1 +10%", Clock{Target{IDs: []raft.ID{1}}, 100_000}, []string{"clock s1 10%", "CLOCK S1 +10.0%"}},
	{"clock leader -0.05%", Clock{Target{Leader: true}, -500}, nil},
	{"clock all 0%", Clock{Target{All: true}, 0}, []string{"clock all 0", "clock all -0%"}},
	{"disk 1m", Disk{time.Minute}, []string{"disk 60s", "disk 1m0s"}},
	{"without election-restriction persistent-vote", Without{[]string{"election-restriction", "persistent-vote"}},
		[]string{"without election-restriction,persistent-vote", "without Election-Restriction, persistent-vote"}},
	{"with election-restriction", With{[]string{"election-restriction"}}, nil},
	{"hide roles terms logs tools", Hide{allParts}, []string{"hide tools, logs, Terms, roles", "hide roles, terms, logs and tools"}},
	{"hide terms", Hide{PartTerms}, []string{"hide terms terms", "hide terms  # for now"}},
	{"move isolate timeout", Move{Standard: []string{"isolate", "timeout"}}, []string{"Move Isolate, timeout"}},
	{`move "Mend" heal`, Move{Label: "Mend", Action: Heal{}}, []string{"move “Mend” Heal"}},
	{"turn 500ms", Turn{500 * time.Millisecond}, []string{"turn 0.5 s"}},
	{`goal c1 done and twice A "Won."`, Goal{[]Fact{{Kind: FactDone, Client: 1}, {Kind: FactTwice, Value: "A"}}, "Won."}, []string{"Goal: C1 done AND twice A “Won.”"}},
	{`deadend c2 got a "Lost."`, DeadEnd{[]Fact{{Kind: FactGot, Client: 2, Value: "a"}}, "Lost."}, nil},
	{"solution Cut off S1, Wait", Solution{[]string{"Cut off S1", "Wait"}}, []string{"solution: Cut off S1;Wait,"}},
	{`flaw "A" "B"`, Flaw{"A", "B"}, []string{"flaw “A” “B”"}},
	{`moment "{server} A" "B"`, Moment{"{server} A", "B"}, []string{"moment “{server} A” “B”"}},
	{"hide none", Hide{}, []string{"HIDE None"}},
	{`press Save "hello"`, Press{`Save "hello"`}, []string{`press "Save \"hello\""`, `press: Save "hello"  # a comment`}},
	{"note S1 cannot reach anybody", Note{"S1 cannot reach anybody"}, []string{`note "S1 cannot reach anybody"`, "note  S1 cannot reach anybody   # a comment"}},
	{`note "S2 says \"no\" | -> 100% #1a"`, Note{`S2 says "no" | -> 100% #1a`}, nil},
	{`note "\"quoted\""`, Note{`"quoted"`}, nil},
	{`note S2 says "no" | -> 100%`, Note{`S2 says "no" | -> 100%`}, nil},
	{`note ""`, Note{}, nil},
	{`note "a\xff"`, Note{"a\xff"}, nil},
	{`note "# no comment"`, Note{"# no comment"}, nil},
	{`note "two\nlines"`, Note{"two\nlines"}, []string{`note "two\x0alines"`}},
	{`note "a\u00a0b"`, Note{"a\u00a0b"}, []string{"note a\u00a0b"}},
	{`put c1 "a\u00a0b" "\a"`, Do{Client: 1, Op: kv.Op{Kind: kv.Put, Key: "a\u00a0b", Value: "\a"}}, nil},
	{`cas c1 lock "" c1`, Do{Client: 1, Op: kv.Op{Kind: kv.CompareAndSwap, Key: "lock", Value: "c1"}}, []string{`CAS client 1, lock, "", c1`, "cas c1 lock “” c1"}},
}

func TestActionsParseAndPrint(t *testing.T) {
	for _, test := range actions {
		t.Run(test.line, func(t *testing.T) {
			for _, line := range append([]string{test.line}, test.same...) {
				a, err := ParseAction(line)
				if err != nil {
					t.Errorf("ParseAction(%q) failed: %v", line, err)
					continue
				}
				if !reflect.DeepEqual(a, test.action) {
					t.Errorf("ParseAction(%q) = %q:\n got %#v\nwant %#v", line, a, a, test.action)
				}
			}
			if got := test.action.String(); got != test.line {
				t.Errorf("%T.String() = %q, want %q", test.action, got, test.line)
			}
			if verb, _, _ := strings.Cut(test.line, " "); test.action.Verb() != verb {
				t.Errorf("%T.Verb() = %q, want %q", test.action, test.action.Verb(), verb)
			}
		})
	}
}
