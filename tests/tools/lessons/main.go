// Lessons generates the scenarios in package lesson, one for each safety or liveness rule. A scenario must violate the
// rule's property when the rule is off, and pass every checker when it's on. Existing scenarios that still qualify are
// left alone.
//
//	go run ./tests/tools/lessons [-seeds N] [RULE...]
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

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// effort is the event budget for [hunt.Minimize].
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
			if err = validate(code, rule, string(text)); err == nil {
				fmt.Printf("%-32s unchanged\n", rule.Name)
				continue
			}
		}
		small, err := reseed(code, rule, string(text), *seeds)
		if err != nil {
			small, err = find(code, rule, *seeds)
		}
		if err == nil {
			err = validate(code, rule, small)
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

// validate checks that a scenario violates rule's property with the rule off, and passes with it on.
func validate(code cluster.Code, rule raft.Rule, text string) error {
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

// reseed looks for a seed that makes an old scenario work again. This preserves its steps and is much faster than find.
func reseed(code cluster.Code, rule raft.Rule, old string, seeds uint64) (string, error) {
	line := regexp.MustCompile(`(?m)^seed \d+$`)
	for seed := uint64(1); seed <= seeds && line.MatchString(old); seed++ {
		if text := line.ReplaceAllString(old, fmt.Sprint("seed ", seed)); validate(code, rule, text) == nil {
			return text, nil
		}
	}
	return "", errors.New("no seed shows it")
}

// find stops at the first scenario that fits in readableLines lines. Failing that, it picks the shortest of
// maxCandidates scenarios.
const (
	readableLines = 30
	maxCandidates = 6
)

// find hunts for runs that violate rule's property first, minimises them, and returns the shortest.
func find(code cluster.Code, rule raft.Rule, seeds uint64) (best string, err error) {
	tried := 0
	o := hunt.Default(code)
	o.Without = []string{rule.Name}
	for seed := uint64(1); seed <= seeds && tried < maxCandidates; seed++ {
		r, err := hunt.Try(code, o, seed)
		if err != nil {
			return "", err
		}
		if v, ok := r.First(); !ok || v.Property != check.Property(rule.Defends) {
			continue
		}
		// Skip runs that also fail with the rule on, say because of a fast clock. They teach nothing about the rule.
		if m, err := hunt.Minimize(code, r.Scenario, check.Property(rule.Defends), effort, func(m hunt.Minimal) bool { return true }); err == nil {
			text, err := formatScenario(m.Scenario)
			if err != nil {
				return "", err
			}
			if validate(code, rule, text) != nil {
				continue
			}
			if lines := strings.Count(text, "\n"); best == "" || lines < strings.Count(best, "\n") {
				best = text
			}
			if tried++; strings.Count(best, "\n") <= readableLines {
				break
			}
		}
	}
	if best == "" {
		return "", errors.New("no seed shows it")
	}
	return best, nil
}

func formatScenario(sc *script.Scenario) (string, error) {
	var b strings.Builder
	_, err := sc.WriteTo(&b)
	return b.String(), err
}
