package hunt

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/failure"
	"raftarium/internal/plaintext"
	"raftarium/internal/words"
)

// mergedHunt is the combined result of several shards.
type mergedHunt struct {
	huntSummary
	seen      map[uint64]bool
	undecided []uint64
	missing   uint64
	shards    int
}

// mergeHunts combines the shards' JSON output into the result that a single hunt would have given.
func mergeHunts(ctx context.Context, o huntOptions, s cli.Streams) error {
	m := mergedHunt{seen: map[uint64]bool{}}
	m.Failed = []uint64{}
	files, err := cli.ExpandGlobs(o.files)
	if err != nil {
		return err
	}
	for _, name := range files {
		if err := m.read(ctx, name, s); err != nil {
			return err
		}
	}
	if err := m.conclude(); err != nil {
		return err
	}
	if o.json {
		var text []byte
		if text, err = json.Marshal(m.huntSummary); err == nil {
			_, err = fmt.Fprintf(s.Out, "%s\n", text)
		}
	} else {
		_, err = io.WriteString(s.Out, m.text())
	}
	switch {
	case m.Status != cli.StatusOK && m.Status != cli.StatusLinearUnsure:
		return errors.Join(cli.Status(m.Status), err)
	case err != nil:
		return err
	case m.missing > 0:
		return fmt.Errorf("%s missing out of %d: a shard's file is missing or incomplete", words.Plural(m.missing, "seed is", "seeds are"), m.Seeds)
	case m.Status != cli.StatusOK:
		return cli.Status(m.Status)
	}
	return nil
}

// read merges one shard file into m. The name "-" means standard input.
func (m *mergedHunt) read(ctx context.Context, name string, s cli.Streams) error {
	in := s.In
	if name != "-" {
		f, err := os.Open(name)
		if err != nil {
			return cli.Misusef("--merge: %w", err)
		}
		defer f.Close()
		in = f
	}
	lines := bufio.NewScanner(plaintext.NewReader(in)) // PowerShell writes UTF-16
	lines.Buffer(nil, 16<<20)
	endsInSummary := false
	// tally totals the seed lines since the last summary, to cross-check the next one. A file may hold several
	// concatenated shards.
	var tally huntSummary
	for n := 1; lines.Scan(); n++ {
		if context.Cause(ctx) != nil {
			return fmt.Errorf("interrupted at %s:%d", name, n)
		}
		if strings.TrimSpace(lines.Text()) == "" {
			continue
		}
		if err := plaintext.Check(lines.Text()); err != nil {
			return cli.Misusef("%s:%d: %w", name, n, err)
		}
		var line struct {
			Summary bool    `json:"summary"`
			Seed    *uint64 `json:"seed"`
			Status  int     `json:"status"`
		}
		var sum huntSummary
		err := json.Unmarshal(lines.Bytes(), &line)
		if err == nil && line.Summary {
			err = json.Unmarshal(lines.Bytes(), &sum)
		}
		switch {
		case err != nil:
			return cli.Misusef("%s:%d: this line is not output of `hunt --json`: %w", name, n, describeJSONError(err))
		case line.Summary:
			if !slices.Equal(tally.Failed, sum.Failed) || tally.Undecided != sum.Undecided {
				return fmt.Errorf("%s: its lines say that %s, but its summary says that %s: the file contains lines from another hunt, or it was edited",
					name, tally.outcome(), sum.outcome())
			}
			if err := m.add(name, &sum); err != nil {
				return err
			}
			endsInSummary, tally = true, huntSummary{}
		case line.Seed == nil:
			return cli.Misusef("%s:%d: this line is not output of `hunt --json`: it has no seed number", name, n)
		case m.seen[*line.Seed]:
			return cli.Misusef("%s:%d: seed %d appears twice: are two files from the same shard?", name, n, *line.Seed)
		default:
			m.seen[*line.Seed], endsInSummary = true, false
			switch line.Status {
			case cli.StatusOK:
			case cli.StatusLinearUnsure:
				tally.Undecided++
				m.undecided = append(m.undecided, *line.Seed)
			default:
				tally.Failed = append(tally.Failed, *line.Seed)
			}
		}
	}
	if err := lines.Err(); err != nil {
		return fmt.Errorf("reading %s: %w", name, err)
	}
	if !endsInSummary {
		return fmt.Errorf("%s does not end with a summary: the shard has not finished", name)
	}
	return nil
}

// describeJSONError rewords a JSON type error so that it doesn't mention Go types.
func describeJSONError(err error) error {
	bad, ok := errors.AsType[*json.UnmarshalTypeError](err)
	switch {
	case !ok:
		return err
	case bad.Field == "":
		return fmt.Errorf("found a JSON %s, but each line must be an object", bad.Value)
	}
	return fmt.Errorf("found a JSON %s for %q", bad.Value, bad.Field)
}

// add validates a shard's summary and adds it to the totals.
func (m *mergedHunt) add(name string, sum *huntSummary) error {
	if m.shards++; m.shards == 1 {
		m.Summary, m.Hunt, m.From, m.Seeds, m.Shard = true, sum.Hunt, sum.From, sum.Seeds, "1/1"
		m.Untried = sum.Untried
	}
	if sum.Hunt != m.Hunt || sum.From != m.From || sum.Seeds != m.Seeds {
		return cli.Misusef("%s belongs to another hunt: `%s --from %d --seeds %d`, not `%s --from %d --seeds %d`",
			name, sum.Hunt, sum.From, sum.Seeds, m.Hunt, m.From, m.Seeds)
	}
	if sum.Seeds == 0 || sum.From > ^uint64(0)-(sum.Seeds-1) {
		return cli.Misusef("%s: no hunt can have %d seeds starting at %d, so the file was edited", name, sum.Seeds, sum.From)
	}
	if f := sum.Failure; f != nil && !sum.inRange(f.Seed) {
		return cli.Misusef("%s: its summary covers seeds %d to %d, but says that seed %d failed, so the file was edited", name, sum.From, sum.From+(sum.Seeds-1), f.Seed)
	}
	m.Tried += sum.Tried
	m.Undecided += sum.Undecided
	m.Leaderless += sum.Leaderless
	m.addUnjudged(sum.Unjudged)
	m.addCaveats(sum.Unchecked, sum.Ignored)
	m.Tests = mergeTests(m.Tests, sum.Tests)
	m.OldTermCommits = m.OldTermCommits.plus(sum.OldTermCommits)
	m.Events += sum.Events
	m.ShortRuns += sum.ShortRuns
	m.WallSeconds = max(m.WallSeconds, sum.WallSeconds)
	if f := sum.Failure; f != nil && (m.Failure == nil || f.Seed < m.Failure.Seed) {
		m.Failure, m.Status = f, sum.Status
	}
	m.Failed = append(m.Failed, sum.Failed...)
	return nil
}

// conclude computes the final result from all shards.
func (m *mergedHunt) conclude() error {
	slices.Sort(m.Failed)
	m.finalizeStatus()
	for seed := range m.seen {
		if m.shards > 0 && !m.inRange(seed) {
			return fmt.Errorf("the files cover seeds %d to %d, but have a line for seed %d: they contain lines from another hunt, or they were edited", m.From, m.From+(m.Seeds-1), seed)
		}
	}
	n := uint64(len(m.seen))
	if n != m.Tried {
		return fmt.Errorf("the files have lines for %s, but their summaries count %d: a file is truncated", words.Count(n, "seed"), m.Tried)
	}
	m.missing = m.Seeds - min(n, m.Seeds)
	if f := m.Failure; f != nil {
		m.UntriedBelow = f.Seed - m.From // can't underflow: add checked the seed's range
		for seed := range m.seen {
			if seed < f.Seed {
				m.UntriedBelow--
			}
		}
	}
	return nil
}

func (m *mergedHunt) text() string {
	var b strings.Builder
	b.WriteString(formatTests(m.Tests, failure.Style{}))
	b.WriteString(m.OldTermCommits.format(failure.Style{}))
	for _, seed := range slices.Sorted(slices.Values(m.undecided)) {
		b.WriteString(undecidedLine(seed, seedCommand(m.Hunt, seed)))
	}
	b.WriteString(m.unjudgedReason())
	if f := m.Failure; f != nil {
		for _, caveat := range f.Caveats {
			b.WriteString(caveat + "\n")
		}
		fmt.Fprintf(&b, "seed %d violates %s: %s\n", f.Seed, f.Property.InSentence(), f.Text)
		if c := f.LikelyCause; c != nil {
			fmt.Fprintf(&b, "likely cause in event %d: %s\n", c.Event, c.Text)
		}
		fmt.Fprintf(&b, "run it again: %s\nscenario:\n", f.Replay)
		for line := range strings.Lines(f.Scenario) {
			b.WriteString("    " + line)
		}
		if f.Link != "" {
			program, _, _ := strings.Cut(f.Replay, " hunt ")
			fmt.Fprintf(&b, "watch what happens: %s \"%s\"\n", program, f.Link)
		}
		b.WriteByte('\n')
	}
	if n := m.UntriedBelow; n > 0 {
		fmt.Fprintf(&b, "%s not tried, and may fail too: a shard's file is missing or incomplete\n", words.Plural(n, "lower seed was", "lower seeds were"))
	}
	fmt.Fprintf(&b, "%s --from %d --seeds %d\n%s, %d of %s tried", m.Hunt, m.From, m.Seeds, words.Count(uint64(m.shards), "shard"), m.Tried, words.Count(m.Seeds, "seed"))
	if n := len(m.Failed); n > 0 {
		fmt.Fprintf(&b, ", %d failed", n)
	} else if len(m.testFailures()) > 0 {
		b.WriteString(", " + m.failedTestCount())
	} else if m.electedNoLeader() {
		b.WriteString(", no leader was elected")
	} else {
		b.WriteString(", none failed")
	}
	if m.Undecided > 0 {
		fmt.Fprintf(&b, ", %d undecided", m.Undecided)
	}
	b.WriteString(m.unjudgedCount() + "\n")
	b.WriteString(m.caveats())
	return failure.Sanitize(b.String())
}
