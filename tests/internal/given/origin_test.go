package given

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// A picture is a list of logs, each with a digit for each entry. Its key ignores their order.
func key(logs []string) string { return strings.Join(slices.Sorted(slices.Values(logs)), "/") }

func newer(a, b string) bool {
	last := func(log string) byte { return ("0" + log)[len(log)] }
	return last(a) > last(b) || last(a) == last(b) && len(a) > len(b)
}

// nextTerm returns all pictures that can follow one of before in a term of Figure 2. Logs have at
// most length entries. It shares no code with the product.
func nextTerm(before map[string]bool, term, length int) map[string]bool {
	after, seen := maps.Clone(before), map[string]bool{}
	var replicate func(leader string, followers []string)
	replicate = func(leader string, followers []string) {
		id := leader + "|" + key(followers)
		if seen[id] {
			return
		}
		seen[id], after[key(append(slices.Clone(followers), leader))] = true, true
		if len(leader) < length {
			replicate(leader+fmt.Sprint(term), followers)
		}
		for i, log := range followers {
			for n := range len(leader) {
				if !strings.HasPrefix(log, leader[:n+1]) {
					replicate(leader, slices.Replace(slices.Clone(followers), i, i+1, leader[:n+1]))
				}
			}
		}
	}
	for picture := range before {
		logs := strings.Split(picture, "/")
		for i, leader := range logs {
			if voters := slices.DeleteFunc(slices.Clone(logs), func(log string) bool { return newer(log, leader) }); 2*len(voters) > len(logs) {
				replicate(leader, slices.Delete(slices.Clone(logs), i, i+1))
			}
		}
	}
	return after
}

// eachPicture calls visit for all pictures of n logs with up to three entries and terms up to 4.
func eachPicture(n int, visit func([]string)) {
	all := []string{""}
	for i := 0; len(all[i]) < 3; i++ {
		for term := ("1" + all[i])[len(all[i])]; term <= '4'; term++ {
			all = append(all, all[i]+string(term))
		}
	}
	var extend func(logs []string, from int)
	extend = func(logs []string, from int) {
		for i := from; i < len(all) && len(logs) < n; i++ {
			extend(append(logs, all[i]), i)
		}
		if len(logs) == n {
			visit(logs)
		}
	}
	extend(nil, 0)
}

func scenarioOf(logs []string) *script.Scenario {
	sc := &script.Scenario{Config: script.DefaultConfig()}
	sc.Config.Servers = len(logs)
	for _, log := range logs {
		var terms []raft.Term
		for _, digit := range log {
			terms = append(terms, raft.Term(digit-'0'))
		}
		sc.Config.Given.Logs = append(sc.Config.Given.Logs, terms)
	}
	return sc
}

// checkRun checks each round of a "yes" against Figure 2.
func checkRun(t *testing.T, g script.Given, o script.Origin) {
	t.Helper()
	digits := func(log []raft.Term) (text string) {
		for _, term := range log {
			text += string(rune('0' + term))
		}
		return text
	}
	logs, term, committed := make([]string, len(o.Terms)), raft.Term(0), 0
	for _, r := range o.Run {
		base, end, votes := logs[r.Leader-1], digits(r.Logs[r.Leader-1]), 0
		added, ok := strings.CutPrefix(end, base)
		switch {
		case r.Term <= term:
			t.Fatalf("%sthe example has term %d after term %d, want rising terms: %+v", g, r.Term, term, o.Run)
		case o.Terms[r.Leader-1] < r.Term:
			t.Fatalf("%sS%d leads term %d of the example, but ends in the earlier term %d: %+v", g, r.Leader, r.Term, o.Terms[r.Leader-1], o.Run)
		case !ok:
			t.Fatalf("%sthe leader of term %d changes its log's terms from %q to %q, want only appends: %+v", g, r.Term, base, end, o.Run)
		case strings.Trim(added, digits([]raft.Term{r.Term})) != "":
			t.Fatalf("%sthe leader of term %d appends entries of the terms %q, want only its own term: %+v", g, r.Term, added, o.Run)
		}
		var stored []int
		for i, old := range logs {
			if o.Terms[i] >= r.Term && !newer(old, base) {
				votes++
			}
			if logs[i] = digits(r.Logs[i]); logs[i] != old {
				switch {
				case o.Terms[i] < r.Term:
					t.Fatalf("%sS%d's log changes in term %d, but it ends in the earlier term %d: %+v", g, i+1, r.Term, o.Terms[i], o.Run)
				case !strings.HasPrefix(end, logs[i]):
					t.Fatalf("%sin term %d, S%d's log gets the terms %q, want a prefix of the leader's %q: %+v", g, r.Term, i+1, logs[i], end, o.Run)
				case strings.HasPrefix(old, logs[i]):
					t.Fatalf("%sin term %d, S%d truncates its log from %q to %q, want that only for a conflict: %+v", g, r.Term, i+1, old, logs[i], o.Run)
				}
				stored = append(stored, len(logs[i]))
			}
		}
		slices.Sort(stored)
		if i := len(stored) - raft.Quorum(len(logs)); i >= 0 && stored[i] > len(base) {
			committed = max(committed, stored[i])
		}
		if term = r.Term; 2*votes <= len(logs) {
			t.Fatalf("%sthe example's leader of term %d can get %d of %d votes, want a majority: %+v", g, term, votes, len(logs), o.Run)
		}
	}
	if committed < int(g.Committed) {
		t.Fatalf("%sthe run commits up to index %d, want at least %d; example: %+v", g, committed, g.Committed, o)
	}
	for i, log := range logs {
		id := raft.ID(i + 1)
		if want := digits(g.Log(id)); log != want {
			t.Fatalf("%s%v ends with entries of the terms %q, want %q; example: %+v", g, id, log, want, o)
		}
		if len(g.Terms) > 0 && o.Terms[i] != g.Term(id) {
			t.Fatalf("%s%v ends in term %d, want %d; example: %+v", g, id, o.Terms[i], g.Term(id), o)
		}
	}
}

func originOf(t *testing.T, sc *script.Scenario) script.Origin {
	t.Helper()
	o, err := sc.Origin()
	if err != nil {
		t.Fatalf("%ssearching for a run that produces these logs: %v", sc.Config.Given, err)
	}
	if o.Possible {
		checkRun(t, sc.Config.Given, o)
	}
	return o
}

var oneIn = flag.Int("one-in", 100, "check one in so many of the 575,757 pictures of five servers, and 20 times that share for four servers")

func TestOriginAgreesWithAnExhaustiveSearch(t *testing.T) {
	slow.Test(t, "searches all small clusters")
	for n := 1; n <= slow.Count(3, 5); n++ {
		t.Run(fmt.Sprint(n, " servers"), func(t *testing.T) {
			reachable := []map[string]bool{{key(make([]string, n)): true}}
			for term := 1; term <= 4+min(2, 5-n); term++ {
				reachable = append(reachable, nextTerm(reachable[term-1], term, 3))
			}
			var pictures, withDefault, withAny int
			var longest time.Duration
			var slowest string
			random := rand.New(rand.NewPCG(1, 1))
			eachPicture(n, func(logs []string) {
				if n == 4 && random.IntN(*oneIn) >= 20 {
					return
				}
				if n == 5 && random.IntN(*oneIn) > 0 {
					return
				}
				sc, start := scenarioOf(logs), time.Now()
				free, highest := originOf(t, sc), sc.Config.Given.Term(1)
				if d := time.Since(start); d > longest {
					longest, slowest = d, key(logs)
				}
				sc.Config.Given.Terms = map[raft.ID]raft.Term{1: highest}
				fixed := free
				if !free.Impossible || n <= 3 {
					fixed = originOf(t, sc)
				}
				// A "yes" has a checked run, so it may need more terms than the exhaustive search has.
				if want := reachable[highest][key(logs)]; fixed.Possible != want || fixed.Impossible == want {
					t.Errorf("%sgot Possible %t and Impossible %t (%s), want %t and %t, as the exhaustive search finds",
						sc.Config.Given, fixed.Possible, fixed.Impossible, fixed.Reason, want, !want)
				}
				if free.Possible == free.Impossible {
					t.Errorf("%swith any current terms, Possible and Impossible are both %t (%s), want exactly one", scenarioOf(logs).Config.Given, free.Possible, free.Reason)
				}
				if !free.Possible && reachable[len(reachable)-1][key(logs)] {
					t.Errorf("%swith any current terms: got %q, want Possible, since the search reaches these logs", scenarioOf(logs).Config.Given, free.Reason)
				}
				if pictures++; fixed.Possible {
					withDefault++
				}
				if free.Possible {
					withAny++
				}
			})
			t.Logf("%d servers: %d sets of logs, %d possible with the default terms, %d with any; slowest: %s in %v",
				n, pictures, withDefault, withAny, slowest, longest)
		})
	}
}

// TestRandomRunsAreNeverImpossible covers longer logs, different current terms and commits.
func TestRandomRunsAreNeverImpossible(t *testing.T) {
	random, undecided, runs := rand.New(rand.NewPCG(1, 1)), 0, slow.Count(300, 1500)
	for range runs {
		n, committed := 2+random.IntN(6), 0
		logs, terms := make([]string, n), map[raft.ID]raft.Term{}
		for term := raft.Term(1); term <= raft.Term(3+random.IntN(7)); term++ {
			leader := random.IntN(n)
			base, voters := logs[leader], []int{leader}
			for _, i := range random.Perm(n) {
				if i != leader && !newer(logs[i], base) && 2*len(voters) <= n {
					voters = append(voters, i)
				}
			}
			if 2*len(voters) <= n {
				continue
			}
			logs[leader] += strings.Repeat(fmt.Sprint(term), random.IntN(3))
			copies := 0
			for i := range logs {
				if prefix := logs[leader][:random.IntN(len(logs[leader])+1)]; random.IntN(2) == 0 && !strings.HasPrefix(logs[i], prefix) {
					logs[i], terms[raft.ID(i+1)] = prefix, term
				} else if slices.Contains(voters, i) {
					terms[raft.ID(i+1)] = term
				}
				if strings.HasSuffix(logs[i], fmt.Sprint(term)) {
					copies++
				}
			}
			if 2*copies > n {
				committed = len(base) + 1
			}
		}
		sc := scenarioOf(logs)
		if sc.Config.Given.Committed = raft.Index(committed); random.IntN(2) == 0 {
			for _, id := range script.FirstServers(n) {
				terms[id] += 0
			}
			sc.Config.Given.Terms = terms
		}
		if o := originOf(t, sc); o.Impossible {
			t.Fatalf("%sthese logs come from a run, but are called impossible: %s", sc.Config.Given, o.Reason)
		} else if !o.Possible {
			undecided++
		}
	}
	if t.Logf("%d of %d are not decided", undecided, runs); undecided > runs/20 {
		t.Errorf("Origin leaves the logs of %d of %d runs undecided, want at most 5%%", undecided, runs)
	}
}

// hardPictures have five servers, and need the most steps of the search.
var hardPictures = []string{"1/2/111/113/144", "111/113/14/144/222", "111/111/122/333/344"}

func TestTheHardestImpossibleLogsAreProvedImpossible(t *testing.T) {
	for _, picture := range hardPictures {
		if o := originOf(t, scenarioOf(strings.Split(picture, "/"))); !o.Impossible {
			t.Errorf("logs %s (a digit is an entry's term, and / separates servers): want Impossible, got: %s", picture, o.Reason)
		}
	}
}

func BenchmarkPossible(b *testing.B) {
	for _, picture := range append(figures[:1:1], hardPictures...) {
		b.Run(strings.ReplaceAll(picture, "/", ","), func(b *testing.B) {
			for b.Loop() {
				if _, err := cluster.Possible(builtin.Code(), scenarioOf(strings.Split(picture, "/"))); err != nil {
					b.Fatalf("asking whether the logs are possible: %v", err)
				}
			}
		})
	}
}

var figures = []string{
	"1114455666/111445566/1114/11144556666/111445566677/1114444/11122233333",
	"12/12/1/1/1", "12/12/1/1/13", "124/12/12/1/13", "13/13/13/13/13", "124/124/124/1/13",
}

func TestLogsOfFigures7And8ArePossibleInAnyOrder(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for _, figure := range figures {
		logs := strings.Split(figure, "/")
		for range slow.Count(10, 50) {
			if o := originOf(t, scenarioOf(logs)); !o.Possible {
				t.Fatalf("logs %q (a digit is an entry's term): want Possible, got: %s", logs, o.Reason)
			}
			random.Shuffle(len(logs), func(i, k int) { logs[i], logs[k] = logs[k], logs[i] })
		}
	}
}
