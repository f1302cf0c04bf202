// Lessons makes the scenarios of package lesson. For each rule of safety and liveness, it makes one
// that violates the defended property while the rule is off. A scenario stays unchanged if it still
// does this, and if no checker finds a violation with the rule on.
//
//	go run ./tests/tools/lessons [-seeds N] [RULE...]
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
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// effort is the limit of the search for a smaller scenario, in events; see [hunt.Minimize].
const effort = 6_000_000

var dir = filepath.Join("netsim", "cluster", "lesson")

func main() {
	seeds := flag.Uint64("seeds", 1000, "how many seeds to try for a rule")
	flag.Parse()
	code := builtin.Code()
	missing := 0
	for _, rule := range code.Rules() {
		if rule.Kind == raft.Cost || flag.NArg() > 0 && !slices.Contains(flag.Args(), rule.Name) {
			continue
		}
		file := filepath.Join(dir, rule.Name+".txt")
		text, err := os.ReadFile(file)
		if err == nil {
			if err = teaches(code, rule, string(text)); err == nil {
				fmt.Printf("%-32s unchanged\n", rule.Name)
				continue
			}
		}
		small, err := reseed(code, rule, string(text), *seeds)
		if err != nil {
			small, err = find(code, rule, *seeds)
		}
		if err == nil {
			err = teaches(code, rule, small)
		}
		if err == nil {
			err = os.WriteFile(file, []byte(small), 0o644)
		}
		if err != nil {
			missing++
			fmt.Printf("%-32s %v\n", rule.Name, err)
			continue
		}
		fmt.Printf("%-32s %d lines\n", rule.Name, strings.Count(small, "\n"))
	}
	if missing > 0 {
		fmt.Fprintf(os.Stderr, "lessons: %d rules have no scenario\n", missing)
		os.Exit(1)
	}
}

// teaches checks a scenario: it must violate the property that the rule defends while the rule is
// off, and nothing while it is on.
func teaches(code cluster.Code, rule raft.Rule, text string) error {
	sc, err := script.Parse(strings.NewReader(text), rule.Name)
	if err != nil {
		return err
	}
	off, err := hunt.Run(code, sc)
	if err != nil {
		return err
	}
	if !slices.Contains(off.Properties(), check.Property(rule.Defends)) {
		return fmt.Errorf("with the rule off, %v is violated instead of %s", off.Properties(), rule.Defends)
	}
	sc.Config.Without = nil
	on, err := hunt.Run(code, sc)
	if err != nil {
		return err
	}
	if on.Failed() {
		return fmt.Errorf("with the rule on, %v is violated", on.Properties())
	}
	return nil
}

// reseed searches for a seed with which an old scenario works again. This keeps its steps, and is
// much faster than find.
func reseed(code cluster.Code, rule raft.Rule, old string, seeds uint64) (string, error) {
	line := regexp.MustCompile(`(?m)^seed \d+$`)
	for seed := uint64(1); seed <= seeds && line.MatchString(old); seed++ {
		if text := line.ReplaceAllString(old, fmt.Sprint("seed ", seed)); teaches(code, rule, text) == nil {
			return text, nil
		}
	}
	return "", errors.New("no seed shows it")
}

// short is the number of lines of a scenario that is easy to read. If all are longer, the shortest
// of tries scenarios is used.
const (
	short = 30
	tries = 6
)

// find searches for runs that violate the property that the rule defends, and reduces them.
func find(code cluster.Code, rule raft.Rule, seeds uint64) (best string, err error) {
	tried := 0
	o := hunt.Default(code)
	o.Without = []string{rule.Name}
	for seed := uint64(1); seed <= seeds && tried < tries; seed++ {
		r, err := hunt.Try(code, o, seed)
		if err != nil {
			return "", err
		}
		if v, ok := r.First(); !ok || v.Property != check.Property(rule.Defends) {
			continue
		}
		// A run that also fails with the rule on, because of a fast clock for example, is not a
		// lesson about the rule.
		if m, err := hunt.Minimize(code, r.Scenario, check.Property(rule.Defends), effort, func(m hunt.Minimal) bool { return true }); err == nil {
			text, err := write(m.Scenario)
			if err != nil {
				return "", err
			}
			if teaches(code, rule, text) != nil {
				continue
			}
			if lines := strings.Count(text, "\n"); best == "" || lines < strings.Count(best, "\n") {
				best = text
			}
			if tried++; strings.Count(best, "\n") <= short {
				break
			}
		}
	}
	if best == "" {
		return "", errors.New("no seed shows it")
	}
	return best, nil
}

func write(sc *script.Scenario) (string, error) {
	var b strings.Builder
	_, err := sc.WriteTo(&b)
	return b.String(), err
}
