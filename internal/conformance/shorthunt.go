package conformance

import (
	"fmt"
	"iter"
	"slices"

	"raftarium/internal/conformance/promise"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/raft"
)

// huntSeeds is the number of a hunt's seeds that a test tries.
const huntSeeds = 10

// shortHunt tries a few of a hunt's seeds. It asks of the code only what the code declares, so a correct service passes
// without [cluster.Code.Lacks].
type shortHunt struct {
	code      cluster.Code
	firstSeed uint64
	omitted   omissions
	leftOut   []string // the constants of the features that the hunt has added to code.Lacks
}

func newShortHunt(s *subject) *shortHunt {
	h := &shortHunt{code: s.code, firstSeed: s.seed, omitted: findOmissions(s)}
	h.code.WatchCommits = true

	// raftarium's own machines declare their features through their rules. A hunt assumes that the machines which run
	// with them have the same features.
	assumes := func(f raft.Feature) bool { return s.has(f) && !slices.Contains(s.code.Features, f) }
	leaveOut := func(f raft.Feature, constant string) {
		h.code.Lacks = append(slices.Clip(h.code.Lacks), f)
		h.leftOut = append(h.leftOut, constant)
	}
	declaresSessions := hasSessionRule(s.code.Server.Rules) && hasSessionRule(s.code.Client.Rules)
	if assumes(raft.NeedsSessions) && !declaresSessions {
		leaveOut(raft.NeedsSessions, "raft.NeedsSessions")
	}
	if assumes(raft.NeedsMembership) && len(s.code.Client.Rules) == 0 {
		leaveOut(raft.NeedsMembership, "raft.NeedsMembership")
	}

	h.code = h.omitted.excuse(h.code)
	return h
}

func hasSessionRule(rules []raft.Rule) bool {
	return slices.ContainsFunc(rules, func(r raft.Rule) bool { return r.Needs == raft.NeedsSessions })
}

// trials yields the outcome of each seed, as [hunt.Try] returns it.
func (h *shortHunt) trials() iter.Seq2[*hunt.Trial, error] {
	return func(yield func(*hunt.Trial, error) bool) {
		options := hunt.Default(h.code)
		for i := range uint64(huntSeeds) {
			trial, err := hunt.Try(h.code, options, h.firstSeed+i)
			if !yield(&trial, err) {
				return
			}
		}
	}
}

// passed returns the result of a test that has found nothing.
func (h *shortHunt) passed() Result {
	if len(h.leftOut) > 0 {
		return passed("%d seeds of a hunt, without %s", huntSeeds, words.List(h.leftOut))
	}
	return passed("%d seeds of a hunt", huntSeeds)
}

// command says how to repeat a trial.
func (h *shortHunt) command(trial *hunt.Trial) string {
	command := fmt.Sprintf("your program's `hunt --from %d --seeds 1`", trial.Seed)
	if len(h.leftOut) > 0 {
		command += " with " + words.List(h.leftOut) + " in code.Lacks"
	}
	return command
}

// violated returns the report of v, the trial's failure. The remarks come first.
func (h *shortHunt) violated(trial *hunt.Trial, v check.Violation, remarks ...string) Result {
	m := mistake{summary: "a random run violated " + v.Property.InSentence(), found: v.Text}
	remarks = append(remarks, fmt.Sprintf("For the events, see %s.", h.command(trial)))
	if o := h.omitted.first(roleField, termField, commitField, keysField); o != nil {
		remarks = append(remarks, fmt.Sprintf("First fill in %s, or that hunt may fail for another reason.", o.Field))
	}
	for _, remark := range remarks {
		m.situation = append(m.situation, promise.Line{Text: remark})
	}
	return m.result()
}
