//go:build slow

package stored

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

// fact is a line of a .want file, such as `2s leader = s1`: an optional time, a subject, and the wanted value. The time
// may also be `end`, or a range such as `1s..2s`. The function that checks a kind of fact lists its subjects.
type fact struct {
	place   string // the file and the line, with the text up to " = "
	subject string
	want    string

	timed    bool
	atEnd    bool
	from, at time.Duration // from is only set for a range
}

// kind returns the first word of the subject, and the rest.
func (f fact) kind() (kind, rest string) {
	kind, rest, _ = strings.Cut(f.subject, " ")
	return kind, rest
}

// time returns the fact's time in a run of the given length.
func (f fact) time(length time.Duration) time.Duration {
	if f.atEnd {
		return length
	}
	return f.at
}

// check compares got with the wanted value, in which `none` stands for "".
func (f fact) check(t *testing.T, got string) {
	t.Helper()
	if got := cmp.Or(got, "none"); got != f.want {
		t.Errorf("%s: got %s, want %s", f.place, got, f.want)
	}
}

func parseFact(line string) (fact, error) {
	left, want, ok := strings.Cut(line, " = ")
	if !ok {
		return fact{}, fmt.Errorf("%q lacks ` = `", line)
	}
	f := fact{place: left, subject: strings.TrimSpace(left), want: strings.TrimSpace(want)}

	when, rest := f.kind()
	if from, to, isRange := strings.Cut(when, ".."); isRange {
		var err error
		if f.from, err = time.ParseDuration(from); err != nil {
			return fact{}, err
		}
		when = to
	}
	if at, err := time.ParseDuration(when); err == nil || when == "end" {
		f.subject = rest
		f.timed = true
		f.atEnd = when == "end"
		f.at = at
	}
	return f, nil
}

// sample is NAME.want, with the files that it describes. NAME.txt is a scenario, a recording or a history, NAME.url is a
// link to it, and NAME.zip holds data folders.
type sample struct {
	name  string // such as "format-5/saved"
	facts []fact // those that no check has taken yet
}

func loadSample(t *testing.T, name string) *sample {
	t.Helper()
	s := &sample{name: name}
	for i, line := range strings.Split(readSample(t, name+".want"), "\n") {
		line = strings.TrimSpace(line)
		if line == "" || line[0] == '#' {
			continue
		}
		f, err := parseFact(line)
		if err != nil {
			t.Fatalf("%s.want:%d: %v", name, i+1, err)
		}
		f.place = fmt.Sprintf("%s.want:%d: %s", name, i+1, f.place)
		s.facts = append(s.facts, f)
	}
	if len(s.facts) == 0 {
		t.Fatalf("%s.want has no facts", name)
	}
	return s
}

// takeFunc removes and returns the facts that match.
func (s *sample) takeFunc(matches func(fact) bool) (taken []fact) {
	for _, f := range s.facts {
		if matches(f) {
			taken = append(taken, f)
		}
	}
	s.facts = slices.DeleteFunc(s.facts, matches)
	return taken
}

// take removes and returns the facts of the given kinds that have no time.
func (s *sample) take(kinds ...string) []fact {
	return s.takeFunc(func(f fact) bool {
		kind, _ := f.kind()
		return !f.timed && slices.Contains(kinds, kind)
	})
}

// checkValues takes and checks the facts without a time whose subjects are keys of values.
func (s *sample) checkValues(t *testing.T, values map[string]string) {
	t.Helper()
	isKnown := func(f fact) bool {
		_, ok := values[f.subject]
		return ok && !f.timed
	}
	for _, f := range s.takeFunc(isKnown) {
		f.check(t, values[f.subject])
	}
}

func TestSamplesKeepTheirFacts(t *testing.T) {
	for _, file := range findSamples(t, "*/*.want") {
		name := strings.TrimSuffix(file, ".want")
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := loadSample(t, name)
			switch folder, _, _ := strings.Cut(name, "/"); folder {
			case "service":
				checkService(t, s)
			case "histories":
				checkHistory(t, s)
			case "recordings":
				checkRecording(t, s)
			default:
				if hasSample(name + ".url") {
					checkLink(t, s)
				}
				if hasSample(name + ".txt") {
					checkScenario(t, s)
				}
			}
			for _, f := range s.facts {
				t.Errorf("%s: the sample has no such subject, want %s", f.place, f.want)
			}
		})
	}
}

func yesOrNo(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}

// sortedWords returns words in alphabetical order, separated by spaces.
func sortedWords(words []string) string {
	return strings.Join(slices.Sorted(slices.Values(words)), " ")
}
