// Bugs generates the scenarios for the seeded bugs. Each scenario must violate only its bug's property, and must pass
// with the rule switched back on. Existing scenarios that still qualify are left alone.
//
//	go run ./tests/bugs [-seeds N] [-tries N] [-again] [NAME...]
//
// Run it from the repository root.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftarium/internal/teach/bug"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/bugs/catalog"
	"raftarium/tests/builtin"
)

// firstSeed avoids the lessons' seeds, so that a lesson doesn't give away an answer.
const firstSeed = 1_000_001

var dir = filepath.Join("tests", "bugs", "catalog")

func main() {
	g := generator{}
	flag.Uint64Var(&g.seeds, "seeds", 1500, "how many seeds to try for a bug")
	flag.IntVar(&g.tries, "tries", 3, "how many failing runs to compare")
	flag.Uint64Var(&g.effort, "effort", 4_000_000, "the limit of the search for a smaller run, in events")
	flag.BoolVar(&g.again, "again", false, "also regenerate scenarios that still work")
	flag.Parse()
	g.code = builtin.Code()
	missing := 0
	for _, e := range catalog.Entries() {
		if flag.NArg() > 0 && !slices.Contains(flag.Args(), e.Name) {
			continue
		}
		what, err := g.update(e)
		if err != nil {
			missing++
			what = err.Error()
		}
		fmt.Printf("%-10s %s\n", e.Name, what)
	}
	if missing > 0 {
		fmt.Fprintf(os.Stderr, "bugs: %d have no scenario\n", missing)
		os.Exit(1)
	}
}

type generator struct {
	code  cluster.Code
	seeds uint64
	tries int
	again bool
	// effort is the event budget for [hunt.Minimize].
	effort uint64
}

// update regenerates e's scenario file if necessary, and returns a one-line summary.
func (g *generator) update(e catalog.Entry) (string, error) {
	file := filepath.Join(dir, e.Name+catalog.Suffix)
	if text, err := os.ReadFile(file); err == nil && !g.again {
		if s, err := g.validate(e, string(text)); err == nil {
			return "unchanged: " + describe(string(text), s), nil
		}
		if text, s := g.reseed(e, string(text)); s != nil {
			return "new seed: " + describe(text, s), os.WriteFile(file, []byte(text), 0o644)
		}
	}
	text, s, err := g.find(e)
	if err != nil {
		return "", err
	}
	return describe(text, s), os.WriteFile(file, []byte(text), 0o644)
}

// reseed looks for a seed that makes an old scenario work again. This preserves its steps and is much faster than find.
// solved is nil if it finds none.
func (g *generator) reseed(e catalog.Entry, old string) (best string, solved *bug.Solution) {
	line := regexp.MustCompile(`(?m)^seed \d+$`)
	for seed, tried := uint64(1), 0; seed <= g.seeds && tried < g.tries; seed++ {
		text := line.ReplaceAllString(old, fmt.Sprint("seed ", seed))
		if s, err := g.validate(e, text); err == nil {
			if tried++; solved == nil || cost(text, s) < cost(best, solved) {
				best, solved = text, s
			}
		}
	}
	return best, solved
}

func describe(text string, s *bug.Solution) string {
	where := "outside the chains of causes"
	if s.Caused {
		where = "in a chain of causes"
	}
	return fmt.Sprintf("%d lines, violation in event %d, first wrong event %d (%s, %d in all)",
		strings.Count(text, "\n"), s.Violation.Event, s.First.ID, where, len(s.Wrong))
}

// validate checks that a scenario violates only e's property, passes with the rule on, and differs from the rule's
// lesson.
func (g *generator) validate(e catalog.Entry, text string) (*bug.Solution, error) {
	b := cluster.Bug{Name: e.Name, Rule: e.Rule, Scenario: text}
	code := g.code
	code.Bugs = []cluster.Bug{b}
	sc, err := bug.Scenario(code, &b)
	if err != nil {
		return nil, err
	}
	r, err := hunt.Run(code, sc)
	if err != nil {
		return nil, err
	}
	if got := r.Properties(); len(got) != 1 || got[0] != e.Property {
		return nil, fmt.Errorf("it violates %q, not %s alone", got, e.Property)
	}
	s, err := bug.Solve(code, &b)
	if err != nil {
		return nil, err
	}
	holds, err := s.Holds(code)
	if err == nil && !holds {
		err = errors.New("it violates something without the bug too")
	}
	return s, err
}

// goodEnoughCost ends the search early. A scenario with this many lines is easy to read.
const goodEnoughCost = 32

// cost scores a scenario by its lines and events; lower is better. There's a heavy penalty if the first wrong event is
// outside the causal chains, or is the violation itself.
func cost(text string, s *bug.Solution) int {
	n := strings.Count(text, "\n") + int(s.Violation.Event)/200
	if !s.Caused {
		n += 200 + 10*min(len(s.Wrong), 20)
	}
	if s.First.ID == s.Violation.Event {
		n += 100
	}
	return n
}

// find hunts for runs that violate e's property first, minimises them, and returns the best. It prefers runs in which
// only the bug's rule is disabled.
func (g *generator) find(e catalog.Entry) (string, *bug.Solution, error) {
	o := hunt.Default(g.code)
	o.Without = []string{e.Rule}
	spared := o.Spared
	o.Spared = nil
	text, s, err := g.findAmong(e, o, g.seeds/5)
	if err != nil {
		o.Spared = spared
		text, s, err = g.findAmong(e, o, g.seeds)
	}
	return text, s, err
}

// findAmong does one pass of find, with the given options and number of seeds.
func (g *generator) findAmong(e catalog.Entry, o hunt.Options, seeds uint64) (best string, solved *bug.Solution, err error) {
	tried, why := 0, errors.New("no seed shows it")
	for seed := uint64(firstSeed); seed < firstSeed+seeds && tried < g.tries; seed++ {
		r, err := hunt.Try(g.code, o, seed)
		if err != nil {
			return "", nil, err
		}
		if v, ok := r.First(); !ok || v.Property != e.Property {
			continue
		}
		small, err := hunt.Minimize(g.code, r.Scenario, e.Property, hunt.Effort(g.effort), func(hunt.Minimal) bool { return true })
		if err != nil {
			continue
		}
		text, err := formatScenario(e, small.Scenario)
		if err != nil {
			return "", nil, err
		}
		s, err := g.validate(e, text)
		if err != nil {
			why = err
			continue
		}
		if best == "" || cost(text, s) < cost(best, solved) {
			best, solved = text, s
		}
		if tried++; cost(best, solved) <= goodEnoughCost {
			break
		}
	}
	if best == "" {
		return "", nil, why
	}
	return best, solved, nil
}

// formatScenario replaces sc's disabled rules with the bug's name, and returns its text.
func formatScenario(e catalog.Entry, sc *script.Scenario) (string, error) {
	sc.Config.Without, sc.Config.Bug = nil, e.Name
	var b strings.Builder
	_, err := sc.WriteTo(&b)
	return b.String(), err
}
