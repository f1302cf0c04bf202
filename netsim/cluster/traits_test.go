package cluster_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/internal/liveness"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// situations lead to the states in which the examples of the verbs are performed. S4 leads in all of
// them. If a new verb fits none, add one.
var situations = [][]string{
	{},
	{"crash s1"},
	{"pause s1", "fill s1"},
	{"cut s1 s2", "cut s1 s3", "cut s2 s3"},
	{"add s6"},
	{"timeout s2", "cut s2 s5", "without election-restriction"},
}

// reach returns a session in a situation, with messages in flight.
func reach(t *testing.T, situation []string) *cluster.Session {
	t.Helper()
	s := open(t, config(func(c *script.Config) {
		c.Workload = script.NoWorkload
		c.Sessions = script.MaxSessions
	}), cluster.Options{Narrate: true})
	do(t, s, "timeout s4", "fire 5")
	pass(s, 500)
	do(t, s, situation...)
	pass(s, 600)
	do(t, s, "put c3 y 1")
	return s
}

// examplesOf returns the examples of a verb, and the verb on all servers if it allows that.
func examplesOf(t *testing.T, verb script.VerbInfo) (examples []script.Action) {
	t.Helper()
	for _, line := range verb.Examples {
		a, err := script.ParseAction(line)
		if err != nil {
			t.Fatalf("parsing the example %q: %v", line, err)
		}
		examples = append(examples, a)
	}
	if all, err := script.ParseAction(verb.Name + " all"); err == nil {
		examples = append(examples, all)
	}
	return examples
}

// outcome is the observed effect of an action.
type outcome struct {
	before  cluster.View
	note    cluster.Note
	ignored bool // the result of Ignores before the action
	traits  script.Traits
	// changed has the servers that crashed or started, or whose pause, clock or room on the disk changed.
	changed []raft.ID
	// disrupts means that a server was paused or resumed, or that its clock or election timer changed.
	disrupts bool
}

// perform carries out an action, and watches the servers and links for a second. It returns nil if the
// run refuses the action.
func perform(s *cluster.Session, a script.Action) *outcome {
	o := &outcome{}
	s.View(&o.before)
	if drop, ok := a.(script.Drop); ok {
		drop.Message = o.before.InFlight[0].ID
		a = drop
	}
	var nodes []raft.Machine
	for _, server := range o.before.Servers {
		nodes = append(nodes, cluster.Node(s.World, server.ID))
	}
	_, firstNote := s.Notes(0)

	o.ignored = s.Ignores(a)
	if _, err := s.Act(a); err != nil {
		return nil
	}
	notes, _ := s.Notes(firstNote)
	if i := slices.IndexFunc(notes, func(n cluster.Note) bool { return n.Action == a.Verb() }); i >= 0 {
		o.note = notes[i]
	}

	var after cluster.View
	s.View(&after)
	for _, old := range o.before.Servers {
		o.compareSettings(&old, after.Server(old.ID))
	}
	o.compareServers(s, nodes)
	o.compareLinks(&after)

	// An effect may also come later.
	s.Advance(time.Second)
	s.View(&after)
	o.compareServers(s, nodes)
	o.compareLinks(&after)
	return o
}

func (o *outcome) compareSettings(old, now *cluster.ServerView) {
	pauses := old.Paused != now.Paused
	drifts := old.Clock != now.Clock
	if pauses || drifts || old.DiskFull != now.DiskFull {
		o.changed = append(o.changed, old.ID)
	}
	if now.Up && (pauses || drifts || old.Election != now.Election) {
		o.disrupts = true
	}
}

func (o *outcome) compareServers(s *cluster.Session, nodes []raft.Machine) {
	for i, old := range nodes {
		id := o.before.Servers[i].ID
		if now := cluster.Node(s.World, id); now != old {
			o.changed = append(o.changed, id)
			o.traits.Crashes = o.traits.Crashes || old != nil
			o.traits.Restarts = o.traits.Restarts || now != nil
		}
	}
}

func (o *outcome) compareLinks(after *cluster.View) {
	for _, cut := range after.Network.Cuts {
		o.traits.Cuts = o.traits.Cuts || !o.before.IsCut(cut.From, cut.To)
	}
	for _, cut := range o.before.Network.Cuts {
		o.traits.Mends = o.traits.Mends || !after.IsCut(cut.From, cut.To)
	}
	if len(o.before.Network.Cuts) == 0 && isDivided(after) {
		o.traits.Divides = true
	}
}

// isDivided reports whether some servers have no chain of links to the first one, in either direction.
func isDivided(v *cluster.View) bool {
	reached := []raft.ID{v.Servers[0].ID}
	for i := 0; i < len(reached); i++ {
		for _, other := range v.Servers {
			a, b := script.Endpoint{Server: reached[i]}, script.Endpoint{Server: other.ID}
			isLinked := !v.IsCut(a, b) || !v.IsCut(b, a)
			if isLinked && !slices.Contains(reached, other.ID) {
				reached = append(reached, other.ID)
			}
		}
	}
	return len(reached) < len(v.Servers)
}

func TestEveryVerbDoesWhatItsTraitsSay(t *testing.T) {
	var sessions []*cluster.Session
	for _, situation := range situations {
		sessions = append(sessions, reach(t, situation))
	}
	for _, verb := range script.Verbs() {
		t.Run(verb.Name, func(t *testing.T) {
			examples := examplesOf(t, verb)
			var observed script.Traits
			performed := false
			for _, a := range examples {
				for i, s := range sessions {
					o := perform(s.Clone(), a)
					if o == nil {
						continue
					}
					performed = performed || !o.ignored
					observed = union(observed, o.traits)
					for _, mistake := range slices.Concat(o.checkNames(a), o.checkDisturbance(a), o.checkIgnores(a)) {
						t.Errorf("%q after %q: %s", a, situations[i], mistake)
					}
				}
			}
			if !performed {
				t.Fatal("no example has an effect in any situation: add one that fits this verb to the variable situations")
			}
			if declared := script.TraitsOf(examples[0]); declared != observed {
				t.Errorf("script.TraitsOf = %+v, want the observed effects of the verb's examples, %+v", declared, observed)
			}
		})
	}
}

func union(a, b script.Traits) script.Traits {
	return script.Traits{
		Crashes:  a.Crashes || b.Crashes,
		Restarts: a.Restarts || b.Restarts,
		Cuts:     a.Cuts || b.Cuts,
		Mends:    a.Mends || b.Mends,
		Divides:  a.Divides || b.Divides,
	}
}

var serverName = regexp.MustCompile(`\b[sS]\d+\b`)

// checkNames compares the servers of an action's line, of its wording and of its note with those that changed.
func (o *outcome) checkNames(a script.Action) (mistakes []string) {
	named := o.note.Named.Servers()
	for _, id := range o.changed {
		if !slices.Contains(named, id) {
			mistakes = append(mistakes, fmt.Sprintf("%v changes, but the note names %v: use World.each", id, named))
		}
	}

	target := script.ServersOf(a)
	selected := target.Resolve(nil, o.before.Leader().ID)
	for _, id := range selected {
		if !slices.Contains(named, id) {
			mistakes = append(mistakes, fmt.Sprintf("its servers are %v, but the note names %v", selected, named))
		}
	}

	subject, participle := script.Clause(a)
	inLine := serverName.FindAllString(strings.ToLower(a.String()), -1)
	for _, name := range serverName.FindAllString(subject+" "+participle, -1) {
		if !slices.Contains(inLine, strings.ToLower(name)) {
			mistakes = append(mistakes, fmt.Sprintf("script.Clause names %s, want only servers from the action's line", name))
		}
	}
	if len(selected) > 0 && len(serverName.FindAllString(subject, -1)) != len(inLine) {
		mistakes = append(mistakes, fmt.Sprintf("script.Clause has the subject %q, want all its servers %v", subject, inLine))
	}
	return mistakes
}

// checkDisturbance compares the kind of an action in the table of verbs with its effect.
func (o *outcome) checkDisturbance(a script.Action) []string {
	switch cluster.Disturbance(a) {
	case 0:
		if len(o.changed) > 0 || o.disrupts || o.traits != (script.Traits{}) {
			return []string{"the table of verbs lists it as harmless, want a fault, because it changes servers or links: " + o.effects()}
		}
	case liveness.Degradation:
		if o.disrupts || o.traits.Restarts || o.traits.Mends {
			return []string{"the table of verbs lists it as a degradation, want a fault, because it can start an election: " + o.effects()}
		}
	}
	return nil
}

func (o *outcome) effects() string {
	return fmt.Sprintf("changed servers %v, changed a pause, clock or election timer: %t, traits %+v", o.changed, o.disrupts, o.traits)
}

// checkIgnores compares the prediction of Ignores with the effect.
func (o *outcome) checkIgnores(a script.Action) []string {
	changes := len(o.changed) > 0 || o.disrupts || o.traits != (script.Traits{})
	if o.ignored && changes {
		return []string{"Ignores = true (its plan returns errNoEffect), want false, because it has an effect: " + o.effects()}
	}
	if findsNoServer := script.ServersOf(a).All && len(o.note.Named.Servers()) == 0; findsNoServer && !o.ignored {
		return []string{"Ignores = false, want true, because it finds no server: its plan must return the error of World.targets"}
	}
	return nil
}

// A wording that was copied from another action would give a future a wrong name.
func TestVerbsHaveDifferentWordings(t *testing.T) {
	verbByWording := map[string]string{}
	for _, verb := range script.Verbs() {
		for _, a := range examplesOf(t, verb) {
			subject, participle := script.Clause(a)
			wording := serverName.ReplaceAllString(subject, "a server") + " had " + participle
			if other, used := verbByWording[wording]; used && other != verb.Name {
				t.Errorf("%s and %s both have the wording %q, want different ones", other, verb.Name, wording)
			}
			verbByWording[wording] = verb.Name
		}
	}
}
