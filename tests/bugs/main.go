// Bugs makes the scenarios of the seeded bugs. Each is a run that violates only the property of its
// bug, and that violates nothing with the rule on. A scenario that still does this stays unchanged.
//
//	go run ./tests/bugs [-seeds N] [-tries N] [-again] [NAME...]
//
// Run it in the root folder of the checkout.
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

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/bug"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/lesson"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/bugs/catalog"
	"raftarium/tests/builtin"
)

// firstSeed differs from that of the lessons, so that they do not reveal an answer.
const firstSeed = 1_000_001

var dir = filepath.Join("tests", "bugs", "catalog")

func main() {
	m := maker{}
	flag.Uint64Var(&m.seeds, "seeds", 1500, "how many seeds to try for a bug")
	flag.IntVar(&m.tries, "tries", 3, "how many failing runs to compare")
	flag.Uint64Var(&m.effort, "effort", 4_000_000, "the limit of the search for a smaller run, in events")
	flag.BoolVar(&m.again, "again", false, "also regenerate scenarios that still work")
	flag.Parse()
	m.code = builtin.Code()
	missing := 0
	for _, e := range catalog.Entries() {
		if flag.NArg() > 0 && !slices.Contains(flag.Args(), e.Name) {
			continue
		}
		what, err := m.make(e)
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

type maker struct {
	code  cluster.Code
	seeds uint64
	tries int
	again bool
	// effort is the limit of the search for a smaller scenario; see [hunt.Minimize].
	effort uint64
}

// make ensures that a bug has a good scenario, and returns a description of it.
func (m *maker) make(e catalog.Entry) (string, error) {
	file := filepath.Join(dir, e.Name+catalog.Suffix)
	if text, err := os.ReadFile(file); err == nil && !m.again {
		if s, err := m.shows(e, string(text)); err == nil {
			return "unchanged: " + about(string(text), s), nil
		}
		if text, s := m.reseed(e, string(text)); s != nil {
			return "new seed: " + about(text, s), os.WriteFile(file, []byte(text), 0o644)
		}
	}
	text, s, err := m.find(e)
	if err != nil {
		return "", err
	}
	return about(text, s), os.WriteFile(file, []byte(text), 0o644)
}

// reseed searches for a seed with which an old scenario works again. This keeps its steps, and is
// much faster than find. solved is nil if there is no such seed.
func (m *maker) reseed(e catalog.Entry, old string) (best string, solved *bug.Solution) {
	line := regexp.MustCompile(`(?m)^seed \d+$`)
	for seed, tried := uint64(1), 0; seed <= m.seeds && tried < m.tries; seed++ {
		text := line.ReplaceAllString(old, fmt.Sprint("seed ", seed))
		if s, err := m.shows(e, text); err == nil {
			if tried++; solved == nil || cost(text, s) < cost(best, solved) {
				best, solved = text, s
			}
		}
	}
	return best, solved
}

func about(text string, s *bug.Solution) string {
	where := "outside the chains of causes"
	if s.Caused {
		where = "in a chain of causes"
	}
	return fmt.Sprintf("%d lines, violation in event %d, first wrong event %d (%s, %d in all)",
		strings.Count(text, "\n"), s.Violation.Event, s.First.ID, where, len(s.Wrong))
}

// shows checks a scenario: it must violate the right property, and nothing with the rule on.
func (m *maker) shows(e catalog.Entry, text string) (*bug.Solution, error) {
	b := cluster.Bug{Name: e.Name, Rule: e.Rule, Scenario: text}
	code := m.code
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
	if lessonText, ok := lesson.For(e.Rule); ok && sameSteps(lessonText, text) {
		err = errors.Join(err, errors.New("it has the same steps as the rule's lesson"))
	}
	return s, err
}

// sameSteps reports whether two scenarios have the same steps.
func sameSteps(a, b string) bool {
	_, a, _ = strings.Cut(a, "\n\n")
	_, b, _ = strings.Cut(b, "\n\n")
	return a == b && a != ""
}

// short is the number of lines of a scenario that is easy to read.
const short = 32

// cost returns a number for comparing scenarios; lower is better. It counts lines and events. A
// first wrong event that is in no chain, or that is the violation itself, costs the most.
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

// find searches for runs that violate the right property first, and reduces them. It prefers runs
// in which the bug is the only disabled rule.
func (m *maker) find(e catalog.Entry) (string, *bug.Solution, error) {
	o := hunt.Default(m.code)
	o.Without = []string{e.Rule}
	spared := o.Spared
	o.Spared = nil
	text, s, err := m.findAmong(e, o, m.seeds/5)
	if err != nil {
		o.Spared = spared
		text, s, err = m.findAmong(e, o, m.seeds)
	}
	return text, s, err
}

// findAmong is find for the given number of seeds of a hunt.
func (m *maker) findAmong(e catalog.Entry, o hunt.Options, seeds uint64) (best string, solved *bug.Solution, err error) {
	tried, why := 0, errors.New("no seed shows it")
	for seed := uint64(firstSeed); seed < firstSeed+seeds && tried < m.tries; seed++ {
		r, err := hunt.Try(m.code, o, seed)
		if err != nil {
			return "", nil, err
		}
		if v, ok := r.First(); !ok || v.Property != e.Property {
			continue
		}
		small, err := hunt.Minimize(m.code, r.Scenario, e.Property, hunt.Effort(m.effort), func(hunt.Minimal) bool { return true })
		if err != nil {
			continue
		}
		text, err := write(e, small.Scenario)
		if err != nil {
			return "", nil, err
		}
		s, err := m.shows(e, text)
		if err != nil {
			why = err
			continue
		}
		if best == "" || cost(text, s) < cost(best, solved) {
			best, solved = text, s
		}
		if tried++; cost(best, solved) <= short {
			break
		}
	}
	if best == "" {
		return "", nil, why
	}
	return best, solved, nil
}

// write returns the text of a scenario that names the bug and not its rule.
func write(e catalog.Entry, sc *script.Scenario) (string, error) {
	sc.Config.Without, sc.Config.Bug = nil, e.Name
	var b strings.Builder
	_, err := sc.WriteTo(&b)
	return b.String(), err
}
