// Seeds measures how many seeds a default hunt needs to find a violation with each safety or liveness rule disabled. It
// prints the table that `raftarium rules` embeds:
//
//	go run ./tests/tools/seeds > cmd/raftarium/internal/listing/seeds.txt
//
// With -changed, it updates the table in place. Add -only to redo some rules and keep the other lines:
//
//	go run ./tests/tools/seeds -changed
package main

import (
	"bytes"
	"flag"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

const table = "cmd/raftarium/internal/listing/seeds.txt"

func main() {
	s := search{code: builtin.Code()}
	flag.Uint64Var(&s.limit, "limit", 400, "how many seeds to try for a rule")
	flag.StringVar(&s.only, "only", "", "look at these rules only, separated by commas")
	changed := flag.Bool("changed", false, "correct "+table+" in place")
	flag.Parse()
	if err := s.write(*changed); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func (s *search) write(changed bool) error {
	if !changed {
		return s.writeTable(os.Stdout, nil)
	}
	old, err := os.ReadFile(table)
	if err != nil {
		return err
	}
	lines := map[string]string{}
	for line := range strings.Lines(string(old)) {
		name, _, _ := strings.Cut(line, " ")
		lines[name] = line
	}
	var text bytes.Buffer
	if err := s.writeTable(&text, lines); err != nil {
		return err
	}
	return os.WriteFile(table, text.Bytes(), 0o644)
}

type search struct {
	code  cluster.Code
	limit uint64
	only  string
}

// writeTable writes the table, copying the lines for unselected rules from old. It always searches from seed 1, because
// even if the recorded seed still fails, a lower one may now fail too.
func (s *search) writeTable(w io.Writer, old map[string]string) error {
	const head = "# How many seeds `raftarium hunt --without RULE` needs, and what it names.\n# Made by: go run ./tests/tools/seeds > " + table + "\n"
	if _, err := io.WriteString(w, head); err != nil {
		return err
	}
	for _, rule := range s.code.Rules() {
		if rule.Kind == raft.Cost {
			continue
		}
		line := old[rule.Name]
		if s.only == "" || slices.Contains(strings.Split(s.only, ","), rule.Name) {
			line = s.line(&rule)
		}
		if _, err := io.WriteString(w, line); err != nil {
			return err
		}
	}
	return nil
}

// line returns rule's line of the table, or "" if no seed fails. It logs progress to standard error.
func (s *search) line(rule *raft.Rule) string {
	begun := time.Now()
	r, ok := s.firstFailure(rule.Name)
	took := time.Since(begun).Round(10 * time.Millisecond)
	switch {
	case !ok:
		fmt.Fprintf(os.Stderr, "%s: nothing in %d seeds and %v; it defends %s\n", rule.Name, s.limit, took, rule.Defends)
		return ""
	case !slices.Contains(r.Properties(), check.Property(rule.Defends)):
		fmt.Fprintf(os.Stderr, "%s: seed %d after %v, which does not violate what it defends, %s\n", rule.Name, r.Seed, took, rule.Defends)
	default:
		fmt.Fprintf(os.Stderr, "%s: seed %d after %v\n", rule.Name, r.Seed, took)
	}
	return formatLine(rule.Name, &r)
}

func formatLine(rule string, r *hunt.Result) string {
	return fmt.Sprintf("%s %d %s\n", rule, r.Seed, check.List(r.Properties()))
}

// try runs one seed with the named rule disabled.
func (s *search) try(without string, seed uint64) hunt.Result {
	o := hunt.Default(s.code)
	o.Without = []string{without}
	r, err := hunt.Try(s.code, o, seed)
	if err != nil {
		panic(err) // the hunt only generates valid scenarios
	}
	return r.Result
}

// firstFailure uses all CPUs to find the lowest seed, up to s.limit, that fails with the named rule disabled.
func (s *search) firstFailure(without string) (hunt.Result, bool) {
	var mu sync.Mutex
	var wg sync.WaitGroup
	next, best := uint64(1), s.limit+1
	var found hunt.Result
	for range runtime.GOMAXPROCS(0) {
		wg.Go(func() {
			for {
				mu.Lock()
				seed := next
				next++
				done := seed >= best
				mu.Unlock()
				if done {
					return
				}
				r := s.try(without, seed)
				mu.Lock()
				if r.Failed() && seed < best {
					best, found = seed, r
				}
				mu.Unlock()
			}
		})
	}
	wg.Wait()
	return found, best <= s.limit
}
