package raft_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/testutil/expect"
	"raftarium/kv/client"
	"raftarium/kv/server"
	"raftarium/raft"
	"raftarium/raft/core"
)

func TestATableHoldsAnyNumberOfRules(t *testing.T) {
	var table raft.RuleTable
	var ids []raft.RuleID
	name := func(i int) string { return fmt.Sprint("rule-", i) }
	for i := range 300 {
		ids = append(ids, table.Add(raft.Rule{Name: name(i)}))
	}
	states := map[string][]int{}
	for _, off := range [][]int{nil, {0}, {63}, {64}, {0, 64}, {256}, {1, 2, 128, 299}} {
		t.Run(fmt.Sprint("without rules ", off), func(t *testing.T) {
			var names []string
			for _, i := range off {
				names = append(names, name(i))
			}
			set := table.Without(names)
			for i, id := range ids {
				if got, want := set.On(id), !slices.Contains(off, i); got != want {
					t.Errorf("On(rule %d) = %t, want %t", i, got, want)
				}
			}
			got := table.AppendOff(nil, set)
			expect.DeepEqual(t, "AppendOff", got, names)
			expect.Equal(t, "AllOn", set.AllOn(), off == nil)
			slices.Reverse(names)
			untidy := slices.Concat(names, []string{"of-another-layer"}, names)
			if other := table.Without(untidy); other != set {
				t.Errorf("Without(%q) gives another set, with %q off; want order, repeats and unknown names ignored", untidy, table.AppendOff(nil, other))
			}
			state := string(set.AppendState(nil))
			if other, seen := states[state]; seen {
				t.Errorf("AppendState = %x, the same as without rules %v; want a unique encoding", state, other)
			}
			states[state] = off
		})
	}
}

// layers contains our machines with their tables of rules.
var layers = []struct {
	name, dir string
	rules     func() []raft.Rule
}{
	{"raft", "raft/core", core.Rules},
	{"kv server", "kv/server", server.Rules},
	{"kv client", "kv/client", client.Rules},
}

func TestEachRuleIsComplete(t *testing.T) {
	seen := map[string]bool{}
	for _, l := range layers {
		clear(l.rules()) // must not change the table
		for _, r := range l.rules() {
			if seen[r.Name] {
				t.Errorf("two rules have the name %q, want unique names", r.Name)
			}
			seen[r.Name] = true
			if !slices.Contains([]raft.RuleKind{raft.Safety, raft.Liveness, raft.Cost}, r.Kind) {
				t.Errorf("%s has the kind %q, want safety, liveness or cost", r.Name, r.Kind)
			}
			expect.Equal(t, r.Name+": Layer", r.Layer, l.name)
			expect.Equal(t, r.Name+": Defends is set", r.Defends != "", true)
			expect.Contains(t, r.Name+": Section", r.Section, "§")
			if !strings.HasSuffix(r.Summary, ".") {
				t.Errorf("%v: Summary is %q, want it to end with a full stop", r.Name, r.Summary)
			}
			if _, ok := rulelesson.For(r.Name); !ok && r.Kind != raft.Cost {
				t.Errorf("%s has no demonstration: write internal/teach/rulelesson/%[1]s.txt", r.Name)
			}
		}
	}
}

func TestEachRuleIsCheckedOnlyAtItsSite(t *testing.T) {
	upper := regexp.MustCompile("[A-Z]")
	for _, l := range layers {
		t.Run(l.name, func(t *testing.T) {
			variables, sites := ruleSource(t, l.dir)
			rules := l.rules()
			if len(rules) == 0 {
				t.Fatalf("%s: Rules() is empty, want at least one rule", l.dir)
			}
			if len(rules) != len(variables) {
				t.Fatalf("%s has %d rules, but %d variables set by table.Add, want one per rule: %q", l.dir, len(rules), len(variables), variables)
			}
			for i, v := range variables {
				r := rules[i]
				if want := strings.ToLower(upper.ReplaceAllString(v, "-$0")); r.Name != want {
					t.Errorf("%s/rules.go: the Name of %s is %q, want %q to match the variable", l.dir, v, r.Name, want)
				}
				if !slices.Equal(sites[v], []string{r.Site}) {
					t.Errorf("%s/rules.go: the Site of %s is %q, but the code checks it at %q", l.dir, v, r.Site, sites[v])
				}
				delete(sites, v)
			}
			for v, at := range sites {
				t.Errorf("%q checks %s, which is not the variable of a rule", at, v)
			}
		})
	}
}

// ruleSource reads a package. It returns the variables of its rules in order, and the
// sites of the calls of on and On by argument.
func ruleSource(t *testing.T, dir string) (variables []string, sites map[string][]string) {
	t.Helper()
	names, err := filepath.Glob(filepath.Join("..", dir, "*.go"))
	if err != nil {
		t.Fatalf("listing the Go files of %s: %v", dir, err)
	}
	sites = map[string][]string{}
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		f, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatalf("parsing %s: %v", dir, err)
		}
		function, variable := "", ""
		for n := range ast.Preorder(f) {
			switch n := n.(type) {
			case *ast.FuncDecl:
				function = n.Name.Name
			case *ast.ValueSpec:
				variable = n.Names[0].Name
			case *ast.CallExpr:
				called := types.ExprString(n.Fun)
				if called == "table.Add" {
					variables = append(variables, variable)
				}
				if strings.HasSuffix(strings.ToLower(called), ".on") && function != "on" {
					rule := types.ExprString(n.Args[0])
					sites[rule] = append(sites[rule], dir+"/"+filepath.Base(name)+":"+function)
				}
			}
		}
	}
	return variables, sites
}

// The proofs, the narration and the bounds of progress know some rules by name. A wrong name would
// look like a rule that is always on.
func TestRulenameConstantsMatchDeclaredRules(t *testing.T) {
	var declared []string
	for _, l := range layers {
		for _, r := range l.rules() {
			declared = append(declared, r.Name)
		}
	}
	f, err := parser.ParseFile(token.NewFileSet(), "../internal/rulename/rulename.go", nil, parser.SkipObjectResolution)
	if err != nil {
		t.Fatalf("parsing package rulename: %v", err)
	}
	constants := 0
	for n := range ast.Preorder(f) {
		if spec, ok := n.(*ast.ValueSpec); ok {
			constants++
			constant, name := spec.Names[0].Name, strings.Trim(types.ExprString(spec.Values[0]), `"`)
			if !slices.Contains(declared, name) {
				t.Errorf("rulename.%s is %q, which no table of rules has", constant, name)
			} else if !strings.EqualFold(constant, strings.ReplaceAll(name, "-", "")) {
				t.Errorf("rulename.%s is %q, which is another rule; want the value to match the constant's name", constant, name)
			}
		}
	}
	if constants == 0 {
		t.Error("package rulename has no constants, want at least one")
	}
}
