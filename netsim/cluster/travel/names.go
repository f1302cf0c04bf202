package travel

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/netsim/cluster/script"
)

// Rename sets the name of a future. An empty name restores the automatic one.
func (r *Run) Rename(f *Future, name string) error {
	if !r.has(f) {
		return errUnknown
	}
	name = strings.TrimSpace(name)
	if err := script.CheckName(name); err != nil {
		return err
	}
	if name != "" && slices.ContainsFunc(r.futures, func(o *Future) bool { return o != f && o.name == name }) {
		return fmt.Errorf("another future has the name %q: choose a different one", name)
	}
	f.name = name
	r.label()
	return nil
}

// Name returns the name that the user gave to a future, or else its first difference from the
// current one, such as "what if S3 had not crashed". The current one is "this future". Futures with
// the same difference are named after that from their parents, and then get their numbers.
func (r *Run) Name(f *Future) string {
	if f.label == "" {
		r.label()
	}
	return f.label
}

// label computes the names of all futures.
func (r *Run) label() {
	for _, f := range r.futures {
		f.label = f.name
		if f.name == "" {
			f.label = r.difference(f, r.Current())
		}
	}
	for _, f := range r.ambiguous() {
		if f.name == "" && f.parent == nil {
			f.label = "the first future"
		} else if f.name == "" {
			f.label = r.difference(f, f.parent)
		}
	}
	for _, f := range r.ambiguous() {
		f.label += fmt.Sprintf(" (%d)", slices.Index(r.futures, f)+1)
	}
}

// ambiguous returns the futures that share their label with another one.
func (r *Run) ambiguous() []*Future {
	uses := map[string]int{}
	for _, f := range r.futures {
		uses[f.label]++
	}
	return slices.DeleteFunc(slices.Clone(r.futures), func(f *Future) bool { return uses[f.label] == 1 })
}

// difference names the first action that only f or only another future has.
func (r *Run) difference(f, other *Future) string {
	if f == other {
		return "this future"
	}
	n := script.SharedSteps(f.steps, other.steps)
	theirs, ours := f.steps[n:], other.steps[n:]
	added, missing := r.firstExtra(theirs, ours), r.firstExtra(ours, theirs)
	switch {
	case added != nil && (missing == nil || added.At <= missing.At):
		return whatIf(added.Action, "had")
	case missing != nil:
		name, line := whatIf(missing.Action, "had not"), missing.Action.String()
		if slices.ContainsFunc(theirs, func(st script.Step) bool { return st.Action.String() == line }) { // it happens at another time
			name += " at " + missing.At.Duration().Truncate(time.Millisecond).String()
		}
		return name
	}
	return "the same actions"
}

// firstExtra returns the first step that others do not have, or nil. It ignores random faults
// and the commentary of a scenario.
func (r *Run) firstExtra(steps, others []script.Step) *script.Step {
	for i, st := range steps {
		if note := script.Commentary(script.Final(st.Action)); (!note || st.Event != 0) && !st.In(others) && !st.In(r.schedule) {
			return &steps[i]
		}
	}
	return nil
}

// whatIf returns the name for an action that "had" or "had not" happened.
func whatIf(a script.Action, had string) string {
	subject, participle := clause(a)
	name := []rune("what if " + subject + " " + had + " " + participle)
	if len(name) > script.MaxName {
		name = append(name[:script.MaxName-1], '…')
	}
	return string(name)
}

// participles describes the actions whose only arguments are their servers or clients.
var participles = map[string]string{
	"crash": "crashed", "restart": "restarted", "pause": "paused", "resume": "resumed", "timeout": "timed out",
	"isolate": "been cut off", "bridge": "been the only bridge", "transfer": "been asked to lead",
	"add": "been added", "promote": "been promoted", "demote": "been demoted",
	"remove": "been removed", "expire": "lost its session", "wipe": "been wiped",
}

// clause returns the subject and the past participle that describe an action.
func clause(a script.Action) (subject, participle string) {
	verb, rest, _ := strings.Cut(a.String(), " ")
	if participle, ok := participles[verb]; ok {
		switch rest {
		case "leader":
			return "the leader", participle
		case "all":
			return "all servers", participle
		}
		return enumerate(strings.ToUpper(rest)), participle
	}
	switch verb {
	case "partition":
		return "the network", "been partitioned"
	case "heal":
		return "the network", "healed"
	case "cut":
		return "the link " + strings.ToUpper(rest), "been cut"
	case "mend":
		return "the link " + strings.ToUpper(rest), "healed"
	case "drop":
		number, _, _ := strings.Cut(rest, " ")
		return "message " + number, "been lost"
	case "without":
		return enumerate(rest), "been off"
	case "with":
		return enumerate(rest), "been on"
	case "append", "put", "get":
		client, operands, _ := strings.Cut(rest, " ")
		return strings.ToUpper(client), "sent " + verb + " " + operands
	case "fire":
		return "the clients", "appended"
	}
	return `"` + script.Concealed(a) + `"`, "happened"
}

// enumerate turns "a b c" into "a, b and c".
func enumerate(words string) string {
	i := strings.LastIndexByte(words, ' ')
	if i < 0 {
		return words
	}
	return strings.ReplaceAll(words[:i], " ", ", ") + " and" + words[i:]
}
