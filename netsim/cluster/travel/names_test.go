package travel

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/subtests"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

func TestFutureNameMentionsTheDroppedAction(t *testing.T) {
	r := open(t, "workload none")
	for i, line := range []string{"fire 3 x", "partition s1 s2 | s3 s4 s5", "heal"} {
		act(t, play(r, netsim.Time(i+1)*second), line)
	}
	old := r.Current()
	goTo(r, 2500*ms)
	act(t, r, "fire 3 x from F")
	equal(t, "the old future's name after a new append at 2.5s drops the heal at 3s", r.Name(old), "what if the clients had not appended at 2.5s, and the network had healed at 3s")
}

// clauses has the words for each action of the generated futures. %s is "had" or "had not".
var clauses = map[string]string{
	"crash s1":   "S1 %s crashed",
	"restart s1": "S1 %s restarted",
	"isolate s2": "S2 %s been cut off",
	"heal":       "the network %s healed",
	"timeout s3": "S3 %s timed out",
	"put c1 x 1": "C1 %s sent put x 1",
}

// wantedClauses returns a clause with its time for each step that only one of two futures has.
func wantedClauses(f, current *Future) (wanted []string) {
	type step struct {
		at   netsim.Time
		line string
	}
	surplus := map[step]int{}
	for _, st := range f.steps {
		surplus[step{st.At, st.Action.String()}]++
	}
	for _, st := range current.steps {
		surplus[step{st.At, st.Action.String()}]--
	}
	for st, n := range surplus {
		had := "had"
		if n < 0 {
			had = "had not"
		}
		clause := fmt.Sprintf(clauses[st.line]+" at %v", had, st.at.Duration())
		wanted = append(wanted, slices.Repeat([]string{clause}, max(n, -n))...)
	}
	return wanted
}

var (
	futureNumber = regexp.MustCompile(` \([0-9]+\)$`)
	countedRest  = regexp.MustCompile(`, and ([0-9]+) more actions had differed$`)
)

// checkName checks that a name has or counts each action that only one future has, and no other. It returns their number.
func checkName(t *testing.T, r *Run, f *Future) int {
	t.Helper()
	wanted := wantedClauses(f, r.Current())
	total := len(wanted)
	name := futureNumber.ReplaceAllString(r.Name(f), "")
	if total == 0 {
		equal(t, "name of a future without a differing action", name, "the same actions")
		return 0
	}

	if total == 1 { // a single action needs no time
		wanted[0], _, _ = strings.Cut(wanted[0], " at ")
	}

	counted := 0
	if match := countedRest.FindStringSubmatch(name); match != nil && total > maxClauses {
		counted, _ = strconv.Atoi(match[1]) // it has only digits
		name = strings.TrimSuffix(name, match[0])
	}
	for clause := range strings.SplitSeq(strings.TrimPrefix(name, "what if "), ", ") {
		clause = strings.TrimPrefix(clause, "and ")
		i := slices.Index(wanted, clause)
		if i < 0 {
			t.Fatalf("the name %q has the clause %q, want only the actions in which the futures differ: %q", r.Name(f), clause, wanted)
		}
		wanted = slices.Delete(wanted, i, i+1)
	}
	if len(wanted) != counted {
		t.Fatalf("the name %q counts %d further actions, want %d for the unlisted %q", r.Name(f), counted, len(wanted), wanted)
	}
	return total
}

// checkContrast checks that Contrast lists each action that only one future has, and that its title hides none.
func checkContrast(t *testing.T, r *Run, f *Future) {
	t.Helper()
	title, differences := r.Contrast(f, r.Current())
	wanted := slices.Sorted(slices.Values(wantedClauses(f, r.Current())))
	if got := slices.Sorted(slices.Values(differences)); !slices.Equal(got, wanted) {
		t.Fatalf("the differences are %q, want %q", got, wanted)
	}

	wantedTitle := futureNumber.ReplaceAllString(r.Name(f), "")
	if f.Parent() == nil {
		wantedTitle = "the original run"
	} else if len(differences) > 1 {
		wantedTitle = fmt.Sprintf("what if %s, and %d more", differences[0], len(differences)-1)
	}
	equal(t, "the future's title", title, wantedTitle)
}

func TestAFutureDoesNotBecomeTheOriginalRunWhenThatIsDeleted(t *testing.T) {
	r := open(t, "workload none")
	original := play(r, second).Current()
	goTo(r, 500*ms)
	act(t, r, "crash s1")
	if err := r.Delete(original); err != nil {
		t.Fatalf("deleting the original run: %v", err)
	}

	title, _ := r.Contrast(r.Current(), r.Current())
	equal(t, "the remaining future's title", title, "this future")
}

func TestARuleThatIsOnInsteadOfOffIsOneDifference(t *testing.T) {
	r := open(t, "workload none")
	play(r, 500*ms)
	act(t, r, "without election-restriction")
	original := play(r, second).Current()
	goTo(r, 400*ms)
	act(t, r, "crash s1")
	play(r, 500*ms)
	act(t, r, "with election-restriction")

	_, differences := r.Contrast(r.Current(), original)
	want := "S1 had crashed at 400ms; election-restriction had not been off at 500ms"
	equal(t, "the differences", strings.Join(differences, "; "), want)
}

// Each future switches some rules at one time, in a single action.
func TestOnlyRulesInDifferentStatesAreListed(t *testing.T) {
	rules := []string{"election-restriction", "one-vote-per-term", "pre-vote", "session-table"}
	for seed := range uint64(60) {
		random := rand.New(rand.NewPCG(seed, 0))
		r := open(t, "servers 3\nworkload none\nwithout pre-vote")
		original := play(r, 20*ms).Current()
		var futures []*Future
		var lines []string
		var isOff [2]map[string]bool
		for side := range isOff {
			isOff[side] = map[string]bool{"pre-vote": true}
			line := []string{"with", "without", "without"}[random.IntN(3)]
			switchesOff := line == "without"
			for _, i := range random.Perm(len(rules))[:1+random.IntN(3)] {
				line += " " + rules[i]
				isOff[side][rules[i]] = switchesOff
			}
			r.Switch(original)
			goTo(r, 10*ms)
			act(t, r, line)
			futures = append(futures, play(r, 20*ms).Current())
			lines = append(lines, line)
		}
		if !slices.ContainsFunc(rules, func(rule string) bool { return isOff[0][rule] != isOff[1][rule] }) {
			continue
		}

		_, differences := r.Contrast(futures[1], futures[0])
		for _, rule := range rules {
			want := 0
			if isOff[0][rule] != isOff[1][rule] {
				want = 1
			}
			if got := strings.Count(strings.Join(differences, "; "), rule); got != want {
				t.Errorf("the actions %q differ by %q, which names %s %d times, want %d", lines, differences, rule, got, want)
			}
		}
	}
}

var deniedRuleState = regexp.MustCompile(`pre-vote had not been (on|off)(?: at (\w+))?`)

func TestANameDeniesOnlyAStateThatTheRuleIsNotIn(t *testing.T) {
	const slots, slot = 4, 10 * ms
	isOffAt := func(r *Run, f *Future, at netsim.Time) bool {
		s := r.Replay(nil, f, func(s *cluster.Session) bool { return s.Now() < at }).Session
		s.AdvanceTo(at)
		return slices.ContainsFunc(s.RulesOff(), func(rule raft.Rule) bool { return rule.Name == "pre-vote" })
	}

	for seed := range uint64(20) {
		random := rand.New(rand.NewPCG(seed, 0))
		r := open(t, "servers 3\nworkload none"+[]string{"", "\nwithout pre-vote"}[seed%2])
		play(r, slots*slot)
		for range 6 {
			goTo(r, netsim.Time(1+random.IntN(slots-1))*slot)
			act(t, r, []string{"with", "without"}[random.IntN(2)]+" pre-vote")
			play(r, slots*slot)

			for _, f := range r.Futures() {
				title, _ := r.Contrast(f, r.Current())
				for _, denial := range deniedRuleState.FindAllStringSubmatch(r.Name(f)+"; "+title, -1) {
					at := slots * slot // a clause without a time must still hold at the end
					if d, err := time.ParseDuration(denial[2]); err == nil {
						at = netsim.Time(d)
					}
					if isOffAt(r, f, at) == (denial[1] == "off") {
						t.Errorf("seed %d: the future with the steps %v is named %q, but the rule is %s", seed, f.steps, denial[0], denial[1])
					}
				}
			}
		}
	}
}

func TestFutureNameListsOrCountsEachDifferingAction(t *testing.T) {
	lines := slices.Sorted(maps.Keys(clauses))
	most := 0
	for seed := range uint64(slow.Count(5, 50)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			r := open(t, "servers 3\nworkload none")
			for range 40 {
				switch random.IntN(8) {
				case 0:
					goTo(r, netsim.Time(random.Int64N(int64(r.Now().At/ms)+1))*ms)
				case 1:
					r.Undo()
				case 2:
					r.Switch(r.tree.futures[random.IntN(len(r.tree.futures))])
				case 3, 4:
					play(r, r.Now().At+20*ms)
				}
				r.head.finishSeek()
				_, _ = r.Act(action(t, lines[random.IntN(len(lines))])) // a random action need not fit

				for _, f := range r.tree.futures {
					if f != r.Current() {
						most = max(most, checkName(t, r, f))
						checkContrast(t, r, f)
					}
				}
			}
		})
	}
	if most <= maxClauses && !subtests.Filtered() {
		t.Errorf("the random futures differ in at most %d actions, want more than %d, so that a name has to count some", most, maxClauses)
	}
}
