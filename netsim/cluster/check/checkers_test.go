package check

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strconv"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

func noop(term raft.Term, index int) raft.Entry {
	return raft.Entry{Term: term, Index: raft.Index(index), Kind: raft.EntryNoOp}
}

// violationCase is a run with a fault that a checker must detect, and a similar one without a
// fault.
type violationCase struct {
	name   string
	want   []Property
	broken func(p *play)
	legal  func(p *play)
}

var cases = slices.Concat(raftCases, serviceCases, followerCases, transferCases)

func TestEachCheckerCatchesItsViolationAndNoLegalRun(t *testing.T) {
	for _, c := range cases {
		t.Run(c.name+"/broken run", func(t *testing.T) {
			p := led()
			c.broken(p)
			wantOnly(t, p.j, c.want...)
			if v := p.j.Final(); v.OK() {
				t.Errorf("the verdict on the broken run is OK, want a violation of %q", c.want)
			}
		})
		t.Run(c.name+"/legal run", func(t *testing.T) {
			p := led()
			c.legal(p)
			wantOnly(t, p.j)
			if v := p.j.Final(); !v.OK() {
				t.Errorf("the verdict on the legal run is %+v, want OK", v)
			}
		})
	}
}

func TestEveryPropertyHasACase(t *testing.T) {
	broken := make(map[Property]bool)
	for _, c := range slices.Concat(cases, memberCases) {
		broken[c.want[0]] = true
	}
	for _, want := range Properties() {
		if !broken[want] {
			t.Errorf("no case breaks %q, want one for each property", want)
		}
	}
}

// Properties must list every declared property, because other code relies on the list.
func TestPropertiesListsAllThatAreDeclared(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "types.go", nil, 0)
	if err != nil {
		t.Fatalf("parsing types.go: %v", err)
	}
	var declared []Property
	ast.Inspect(file, func(n ast.Node) bool {
		spec, ok := n.(*ast.ValueSpec)
		if !ok {
			return true
		}
		if typ, ok := spec.Type.(*ast.Ident); ok && typ.Name == "Property" {
			for _, v := range spec.Values {
				text, err := strconv.Unquote(v.(*ast.BasicLit).Value)
				if err != nil {
					t.Fatalf("unquoting the value of %v in types.go: %v", spec.Names, err)
				}
				declared = append(declared, Property(text))
			}
		}
		return true
	})
	listed := Properties()
	slices.Sort(declared)
	slices.Sort(listed)
	if len(declared) == 0 {
		t.Fatal("found no Property constants in types.go, want them declared there")
	}
	if !slices.Equal(declared, listed) {
		t.Errorf("Properties() differs from the constants in types.go:\n got %q\nwant %q", listed, declared)
	}
}

func TestViolationHasTimeServerAndProperty(t *testing.T) {
	p := led()
	led := p.j.record.leaderships[0].since
	p.pass(time.Second)
	p.now = p.now.Add(-time.Microsecond)
	p.send(2, 3, &raft.AppendEntries{Term: 1})
	want := Violation{
		Property: ElectionSafety, At: p.now, Event: p.event, Server: 2,
		Text:    "S2 sent AppendEntries in term 1, but S1 was already that term's leader",
		Against: Against{led, "S1 began to lead term 1"},
		named:   bit(1) | bit(2),
	}
	expect.DeepEqual(t, "violations after S2 sent AppendEntries in S1's term", p.j.Violations(), []Violation{want})
}

func TestTwoLeadersAreBlamedOnTheOneThatWasNotElected(t *testing.T) {
	keepsRole := func(p *play) { p.j.Status(1, &raft.Status{Role: raft.Leader, Term: 2}) }
	wins := func(p *play) {
		p.elect(2, 2, 3)
		p.send(2, 3, &raft.AppendEntries{Term: 2})
	}
	usurps := func(p *play) { p.send(2, 3, &raft.AppendEntries{Term: 2}) }
	for _, c := range []struct {
		name          string
		first, second func(*play)
		server        raft.ID // enters the digest
		text          string
		evidence      any
	}{
		{
			name: "the old leader claims the term first", first: keepsRole, second: wins, server: 2,
			text:     "S1 acted as leader in term 2 without being elected, and then S2 won that term's election",
			evidence: UnelectedRival{Rival: 1},
		},
		{
			name: "the winner claims the term first", first: wins, second: keepsRole, server: 1,
			text: "S1 became leader in term 2, but S2 was already that term's leader",
		},
		{
			name: "neither was elected", first: keepsRole, second: usurps, server: 2,
			text: "S2 sent AppendEntries in term 2, but S1 was already that term's leader",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := led()
			c.first(p)
			c.second(p)
			v := p.j.Violations()[0]
			expect.Equal(t, "the text", v.Text, c.text)
			expect.Equal(t, "the server", v.Server, c.server)
			expect.Equal(t, "the evidence", v.Evidence(), c.evidence)
		})
	}
}
