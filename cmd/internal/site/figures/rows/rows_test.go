package rows

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/internal/article"
	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// quietCluster begins a scenario in which S1 leads three servers from 30 ms on, and nothing else happens by itself.
const quietCluster = `servers 3
clients 2
latency 10ms
election 1h..2h
workload none
snapshot 100
without leader-stickiness pre-vote check-quorum %s
at 10ms timeout s1
`

func ms(n int) netsim.Time { return netsim.Time(time.Duration(n) * time.Millisecond) }

// after returns the moment after all events of the first n milliseconds.
func after(n int) travel.Moment { return travel.Moment{At: ms(n), Events: math.MaxInt32} }

func open(t *testing.T, scenario string) *cluster.Session {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(scenario), "test.txt")
	if err != nil {
		t.Fatalf("parsing %q: %v", scenario, err)
	}
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{Narrate: true})
	if err != nil {
		t.Fatalf("opening %q: %v", scenario, err)
	}
	return s
}

func viewAt(s *cluster.Session, at netsim.Time) *cluster.View {
	for !s.AdvanceTo(at) {
	}
	var v cluster.View
	s.View(&v)
	return &v
}

// drawn returns the picture of a table that is alone in its figure.
func drawn(o Options, table *Table) *draw.List {
	var list draw.List
	Arrange(o, []*Table{table}, 720, false).Draw(&list, &ui.Light, table, draw.Point{})
	return &list
}

func placesOf(list *draw.List, text string) (places []draw.Point) {
	for _, c := range list.Cmds {
		if c.Text == text {
			places = append(places, c.Center)
		}
	}
	return places
}

func TestRowsShowTheStateOfTheRun(t *testing.T) {
	const sixWrites = `at 40ms put c1 month January
at 90ms put c1 month February
at 140ms put c1 month March
at 190ms put c1 month April
at 240ms put c1 month May
at 290ms put c1 month June
`
	const splitElection = `at 60ms add s4 s5
at 220ms partition s1 s4 s5 | s2 s3
at 240ms promote s4 s5
at 320ms timeout s2 s4
`
	logs := article.View{Logs: true}
	withSessions := article.View{Logs: true, Sessions: true}
	withClient := []script.Endpoint{{Client: 1}, {Server: 1}, {Server: 2}, {Server: 3}}

	for _, c := range []struct {
		name, without, actions string
		at                     int
		options                Options
		want                   map[string]int // how often the picture has each text
	}{
		{
			name: "a saved vote", actions: "at 40ms crash s3", at: 45,
			options: Options{RowParts: article.RowParts{Disk: true, Vote: true}},
			want:    map[string]int{"voted for S1": 5, "no vote": 0, "3 of 3 votes": 1, "crashed": 1},
		},
		{
			name: "a vote in memory", without: "persistent-vote", actions: "at 40ms crash s3", at: 45,
			options: Options{RowParts: article.RowParts{Disk: true, Vote: true}},
			want:    map[string]int{"voted for S1": 2, "no vote": 3},
		},
		{
			name: "a request", actions: "at 60ms append c1 x a via s1", at: 200,
			options: Options{View: article.View{Logs: true, Values: true, Sessions: true}, Nodes: withClient},
			want:    map[string]int{"request #1: append a to x": 1, "has heard “done”": 1, "x+=a": 3, "a": 3, "C1 #1": 6},
		},
		{
			name: "a snapshot", actions: sixWrites, at: 500, options: Options{View: logs},
			want: map[string]int{"month=May": 3, "sessions: C1 #5": 0, "month=June": 3},
		},
		{
			name: "a snapshot with its sessions", actions: sixWrites, at: 500, options: Options{View: withSessions},
			want: map[string]int{"month=May": 3, "sessions: C1 #5": 3},
		},
		{
			name: "a snapshot without sessions", without: "sessions-in-snapshot", actions: sixWrites, at: 500, options: Options{View: withSessions},
			want: map[string]int{"month=May": 3, "no session table": 3},
		},
		{
			name: "a failed disk", actions: "at 100ms wipe s2", at: 110,
			options: Options{View: logs, RowParts: article.RowParts{Disk: true}},
			want:    map[string]int{"disk failed": 1, "no-op": 2},
		},
		{
			name: "a new disk", actions: "at 100ms wipe s2\nat 100ms isolate s2\nat 105ms restart s2", at: 110,
			options: Options{View: logs, RowParts: article.RowParts{Disk: true}},
			want:    map[string]int{"disk failed": 0, "new, empty disk": 1},
		},
		{
			name: "a false belief", actions: "at 100ms isolate s1\nat 100ms put c1 y b via s1\nat 120ms corrupt s3 matchIndex 2", at: 121,
			options: Options{View: logs, RowParts: article.RowParts{Match: true}},
			want:    map[string]int{"y=b": 1, "no copy": 1, "matchIndex 1": 1, "matchIndex 2": 1, "Minority: 1 of 3": 1},
		},
		{
			name: "joint consensus", actions: splitElection, at: 345, options: Options{RowParts: article.RowParts{Voters: true}},
			want: map[string]int{"2 of 3": 1, "1 of 3": 1, "3 of 5": 1, "unused": 1, "uses both lists": 3, "uses old list": 2},
		},
		{
			name: "a direct change", without: "joint-consensus", actions: splitElection, at: 345,
			options: Options{RowParts: article.RowParts{Voters: true}},
			want:    map[string]int{"2 of 3": 1, "1 of 3": 0, "3 of 5": 1, "unused": 2, "leader, term 2": 2},
		},
		{
			name: "a change that is undone", actions: "at 60ms demote s3\nat 200ms promote s3", at: 400,
			options: Options{RowParts: article.RowParts{Voters: true}},
			want:    map[string]int{"uses new list": 3, "uses old list": 0},
		},
		{
			name: "an election before the change", actions: splitElection + "at 400ms heal", at: 800,
			options: Options{RowParts: article.RowParts{Voters: true}},
			want:    map[string]int{"uses new list": 5, "2 of 3": 1, "2 of 5": 0, "votes for S4": 0},
		},
		{
			name: "a vote of a server that has left", actions: "at 60ms crash s3\nat 60ms remove s3", at: 300,
			options: Options{RowParts: article.RowParts{Disk: true, Vote: true}},
			want:    map[string]int{"3 of 3 votes": 1},
		},
		{
			name: "a candidate with two lists", actions: splitElection, at: 345, options: Options{View: article.View{Refusals: true}},
			want: map[string]int{"1 of 3 old, 3 of 5 new": 1, "3 of 5 votes": 0},
		},
		{
			name: "two leaders", actions: "at 60ms add s4\nat 200ms partition s1 s4 | s2 s3\nat 210ms timeout s2", at: 300,
			options: Options{View: article.View{Accepted: true}, Automatic: true},
			want:    map[string]int{"accepts": 2, "from S1": 1, "Minority: 1 of 3": 1},
		},
		{
			name: "a slow disk", actions: "at 100ms disk s2 1s\nat 100ms put c1 x a via s1", at: 200,
			options: Options{View: logs, RowParts: article.RowParts{Disk: true}},
			want:    map[string]int{"x=a": 3, "not saved": 1},
		},
		{
			name: "a follower in a later term", actions: "at 200ms isolate s1\nat 210ms timeout s2", at: 300,
			want: map[string]int{"term 1": 1, "term 2": 2},
		},
		{
			name: "a paused server", actions: "at 100ms pause s1", at: 101,
			want: map[string]int{"paused": 1, "leader": 1},
		},
		{
			name: "a failed compare-and-swap", actions: "at 60ms cas c1 x a b via s1", at: 200, options: Options{Automatic: true},
			want: map[string]int{"has heard “failed”": 1, "has heard “done”": 0},
		},
		{
			name: "a bridge", actions: "at 100ms cut s1 s3", at: 101, options: Options{View: logs},
			want: map[string]int{"only S2 is on both sides of the partition": 1, "Minority: 1 of 3": 0},
		},
		{
			name: "a side with a crashed server", actions: "at 100ms isolate s1\nat 100ms crash s3", at: 101, options: Options{View: logs},
			want: map[string]int{"Minority: 1 of 3": 1, "No majority: 1 of 3 up": 1},
		},
		{
			name: "a side with a server that the figure omits", actions: "at 100ms isolate s1", at: 101,
			options: Options{View: logs, Nodes: []script.Endpoint{{Server: 1}, {Server: 2}}},
			want:    map[string]int{"Minority: 1 of 3": 1},
		},
		{
			name: "one cut link", actions: "at 100ms cut s1 s2", at: 101, options: Options{View: logs},
			want: map[string]int{"S1 cannot reach S2": 1, "Minority: 1 of 3": 0},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := open(t, fmt.Sprintf(quietCluster, c.without)+c.actions)
			h := Record(s.Clone(), after(c.at), c.options)
			list := drawn(c.options, h.Describe(FrameInput{View: viewAt(s, ms(c.at))}))
			for text, want := range c.want {
				if got := len(placesOf(list, text)); got != want {
					t.Errorf("at %d ms, the picture has the text %q %d times, want %d", c.at, text, got, want)
				}
			}
		})
	}
}

func TestTheCellsOfADiskShowNeitherACommitNorACrash(t *testing.T) {
	o := Options{View: article.View{Logs: true}, RowParts: article.RowParts{Disk: true}, Nodes: []script.Endpoint{{Server: 1}}}
	s := open(t, fmt.Sprintf(quietCluster, "")+"at 60ms put c1 x a via s1\nat 200ms crash s1\nat 210ms isolate s1\nat 210ms restart s1")
	h := Record(s.Clone(), after(220), o)
	var first []draw.Cmd
	for i, at := range []int{75, 150, 205, 220} {
		event := []string{"save", "commit", "crash", "restart"}[i]
		table := h.Describe(FrameInput{View: viewAt(s, ms(at))})
		var list draw.List
		p := cellPainter{pen: pen{list: &list, theme: &ui.Light}, style: &Arrange(o, []*Table{table}, 720, false).style}
		p.cell(*table.rows[0].cellAt(2), draw.Rect{W: 80, H: 36}, table.rows[0].up)
		if first == nil {
			first = list.Cmds
		}
		if !slices.Equal(list.Cmds, first) {
			t.Errorf("after the %s, S1's entry 2 is drawn as\n%+v\nwant it unchanged since it was saved:\n%+v", event, list.Cmds, first)
		}
	}
}

func TestTheMarkOfAnUncommittedEntryHasDashes(t *testing.T) {
	o := Options{View: article.View{Logs: true}}
	s := open(t, fmt.Sprintf(quietCluster, "")+"at 60ms put c1 x a via s1")
	h := Record(s.Clone(), after(75), o)
	both := article.Mark{Kind: article.MarkCells, Nodes: []article.Node{{ID: 1}}, First: 1, Last: 2}

	var got []bool
	for _, c := range drawn(o, h.Describe(FrameInput{View: viewAt(s, ms(75)), Marks: []article.Mark{both}})).Cmds {
		if c.Stroke == ui.Light.Accent && c.Width == markWidth {
			got = append(got, c.Dash > 0)
		}
	}
	if want := []bool{false, true}; !slices.Equal(got, want) {
		t.Errorf("the outlines have dashes: %v, want %v for the committed entry 1 and the uncommitted entry 2", got, want)
	}
}

func TestCheckMajorityAcceptsOnlyAMajorityOfTheList(t *testing.T) {
	h := Record(open(t, fmt.Sprintf(quietCluster, "")+"at 60ms demote s3"), after(200), Options{RowParts: article.RowParts{Voters: true}})
	for _, c := range []struct {
		list article.Part
		a, b int
		want bool
	}{
		{article.PartOldList, 2, 3, true}, {article.PartNewList, 1, 2, true},
		{article.PartNewList, 2, 3, false}, {article.PartOldList, 2, 2, false},
	} {
		err := h.CheckMajority(article.Mark{Part: c.list, Nodes: []article.Node{{ID: c.a}, {ID: c.b}}})
		if (err == nil) != c.want {
			t.Errorf("after S3 of 3 is demoted, S%d and S%d are a majority of the %s: got %t (error %v), want %t", c.a, c.b, c.list, err == nil, err, c.want)
		}
	}
}

func TestTheArrowOfAReplyHasItsResult(t *testing.T) {
	reader := &cluster.ClientView{ClientStatus: kv.ClientStatus{Seq: 2, Op: kv.Op{Kind: kv.Get, Key: "x"}}}
	for want, reply := range map[string]kv.Reply{
		"x is “a”":        {Seq: 2, Value: []byte("a")},
		"reply":           {Seq: 1},
		"not the leader":  {Seq: 2, Status: kv.NotLeader},
		"result unknown":  {Seq: 2, Status: kv.Lost},
		"busy":            {Seq: 2, Status: kv.Busy},
		"session expired": {Seq: 2, Status: kv.Expired},
	} {
		if got, _ := replyLabel(&reply, reader); got.title != want {
			t.Errorf("while the client awaits request 2 (get x), the arrow of the reply %+v says %q, want %q", reply, got.title, want)
		}
	}
}

func TestAnEntrySlidesFromItsSenderToItsReceiver(t *testing.T) {
	o := Options{View: article.View{Logs: true}, Nodes: []script.Endpoint{{Server: 1}, {Server: 3}}}
	s := open(t, fmt.Sprintf(quietCluster, "")+"at 60ms put c1 x a via s1")
	h := Record(s.Clone(), after(85), o)
	sent := h.Traffic.News(ms(70), ms(85))
	if len(sent) != 1 {
		t.Fatalf("Traffic.News from 70 to 85 ms has %d messages, want only the one with entry 2 for S3", len(sent))
	}

	var heights []float32
	for _, at := range []int{72, 75, 78, 81} {
		places := placesOf(drawn(o, h.Describe(FrameInput{View: viewAt(s, ms(at)), Messages: sent, Moving: true})), "x=a")
		if len(places) != 2 {
			t.Fatalf("at %d ms, the entry x=a is drawn at %+v, want the original and one copy", at, places)
		}
		heights = append(heights, places[1].Y-places[0].Y)
	}
	previous := float32(0)
	for _, height := range heights {
		if height <= previous {
			t.Fatalf("at 72, 75, 78 and 81 ms, the copy is %v px below the original, want it to move down in each step", heights)
		}
		previous = height
	}
}

func TestLatestPrefersAnEntryToAHeartbeat(t *testing.T) {
	h := Record(open(t, fmt.Sprintf(quietCluster, "")+"at 60ms put c1 x a via s1"), after(300), Options{})
	for since, want := range map[int]string{60: "entry 2", 200: "heartbeat"} {
		if got := h.Traffic.Latest(script.Endpoint{Server: 1}, script.Endpoint{Server: 2}, ms(since), ms(300)).label.title; got != want {
			t.Errorf("Traffic.Latest from S1 to S2, between %d and 300 ms, is %q, want %q", since, got, want)
		}
	}
}

func TestAnAbandonedElectionHasNoArrows(t *testing.T) {
	h := Record(open(t, fmt.Sprintf(quietCluster, "")+"at 100ms timeout s2\nat 115ms timeout s2"), after(140), Options{})
	terms := map[raft.Term]int{}
	for _, m := range h.Traffic.News(ms(99), ms(140)) {
		terms[m.term]++
	}
	expect.Equal(t, "arrows in the abandoned term 2", terms[2], 0)
	expect.Equal(t, "arrows in term 3 (two requests, two replies)", terms[3], 4)
}

// Authors combine details and runs that the book does not have.
func TestAnyRunCanBeDrawnWithAnyDetails(t *testing.T) {
	for seed := range uint64(12) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			var o Options
			for _, detail := range []*bool{
				&o.Logs, &o.Commit, &o.Values, &o.Sessions, &o.Ticks, &o.Refusals, &o.Accepted,
				&o.Plain, &o.Disk, &o.Vote, &o.Snapshots, &o.Next, &o.Match, &o.Voters,
			} {
				*detail = random.IntN(2) == 0
			}
			o.From = random.IntN(4)
			o.Nodes = []script.Endpoint{{Client: 1}, {Server: 3}, {Server: 1}, {Server: 9}, {Server: 2}}

			s := open(t, fmt.Sprintf("seed %d\nservers 3\nclients 1\nkeys 2\nsnapshot 200\nloss 5%%\nfaults crash,partition\n", seed))
			h := Record(s.Clone(), after(800), o)
			var tables []*Table
			for at := 1; at < 800; at += 37 {
				v := viewAt(s, ms(at))
				inFlight := slices.DeleteFunc(h.Traffic.News(v.Now, ms(800)), func(m *Message) bool { return m.Sent > v.Now })
				table := h.Describe(FrameInput{View: v, Messages: inFlight, Moving: true})
				checkLogs(t, &o, table, v)
				tables = append(tables, table)
			}

			for _, narrow := range []bool{false, true} {
				layout := Arrange(o, tables, 350, narrow)
				for _, table := range tables {
					layout.Draw(new(draw.List), &ui.Dark, table, draw.Point{})
				}
			}
		})
	}
}

// checkLogs checks that each cell is an entry of its server, and is solid only if the cluster has committed it.
func checkLogs(t *testing.T, o *Options, table *Table, v *cluster.View) {
	t.Helper()
	for _, r := range table.rows {
		for _, c := range r.cells {
			if c.index < raft.Index(o.From) {
				t.Errorf("at %v, %v's row shows entry %d, want none before Options.From = %d", v.Now, r.node, c.index, o.From)
			} else if want := v.Server(r.node.Server).Raft.Entry(c.index).Term; c.term != want {
				t.Errorf("at %v, %v's row shows entry %d with term %d, want its log's term %d", v.Now, r.node, c.index, c.term, want)
			}
			if c.committed && v.Ledger.CommittedTerm(c.index) != c.term {
				t.Errorf("at %v, %v's row shows entry %d of term %d as committed, but the cluster hasn't committed it", v.Now, r.node, c.index, c.term)
			}
		}
	}
}
