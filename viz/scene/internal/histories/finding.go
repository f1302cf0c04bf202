package histories

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/viz/scene/internal/canvas"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/viewtext"
)

// The heading of the view states what the linearizability checker found for the key: an order that explains all
// results, a set of operations that contradict each other (the proof), or neither.

// finding is the heading of the view.
type finding struct {
	title, detail string
	color         draw.Color
}

// findingOf returns the heading. A verdict names the time up to which it holds, because it may differ from the
// verdict in the top bar, which is about the time of the playhead.
func findingOf(cv *canvas.Canvas, v *cluster.View, h *History) finding {
	const keyBytes = 24
	k, th := h.Key, cv.Theme
	switch {
	case k == nil:
		return finding{title: "Searching for an order…", color: th.Dim}
	case len(k.Calls) == 0:
		f := finding{title: "No operations yet", color: th.Dim}
		f.detail = "Each Put, Append and Get of a key appears here as a bar, from its invocation to its return."
		if v.Active == 0 { // the number of clients
			f.title = "This run has no clients"
		}
		return f
	}

	key := script.Visible(viewtext.Tail(k.Key, keyBytes))
	t := cv.Texts.Begin().Str("Key ").Str(key)
	switch {
	case k.Linearizable == check.No:
		t.Str(" is not linearizable from ").Clock(h.refutedAt()).Str(" s on")
		if v.Now < h.refutedAt() {
			t.Str(", after the playhead")
		}
		return finding{title: t.End(), detail: k.Reason, color: th.Danger}
	case k.Linearizable == check.Unknown && k.Reason != "": // a recording told the checker to skip its search
		t.Str(": ").Str(itsOperations(k)).Str(", without an order")
		return finding{title: t.End(), detail: k.Reason, color: th.Text}
	case k.Linearizable == check.Unknown:
		detail := "Too many of " + itsOperations(k) + " overlap. The search found neither an order nor a proof that there is none."
		return finding{title: t.Str(": the checker gave up").End(), detail: detail, color: th.Warning}
	}

	t.Str(" is linearizable up to ").Clock(h.knownUntil()).Str(" s")
	f := finding{title: t.End(), detail: explainOrder(k), color: th.OK}
	// A linearizable key must not look like a correct run if another checker has found a violation.
	violations := v.Verdict.Violations
	if len(violations) > 0 {
		f.color = th.Warning
	}
	// A truncated history lacks its later operations, so it cannot show that no client has seen the damage.
	if slices.ContainsFunc(violations, isDamage) && !k.Truncated {
		f.detail = f.title + ". " + f.detail
		f.title = "No client has seen the damage in key " + key + " yet"
	}
	return f
}

// isDamage reports whether a violation is one of safety. The other two properties only say that something took too
// long.
func isDamage(v check.Violation) bool {
	return v.Property != check.Progress && v.Property != check.ChangeEnds
}

// itsOperations returns "its operation" or "its 5 operations", for a sentence about the key.
func itsOperations(k *check.KeyHistory) string {
	if len(k.Calls) == 1 {
		return "its operation"
	}
	return fmt.Sprintf("its %d operations", len(k.Calls))
}

// explainOrder returns the detail of the heading for a linearizable history.
func explainOrder(k *check.KeyHistory) string {
	switch {
	case k.Truncated:
		return fmt.Sprintf("The checker keeps only its first %d operations. Each takes effect at its point.", len(k.Calls))
	case len(k.Order) < len(k.Calls):
		return fmt.Sprintf("The numbered order has %d of %d operations, and explains all results. "+
			"A dashed bar has no result: it may take effect later or never, even if its client gave up.", len(k.Order), len(k.Calls))
	}
	return "The numbered order explains " + itsOperations(k) + ". Each point lies between an invocation and its return."
}

// refutedAt returns the time from which the history is not linearizable: when the last result in the proof
// returned. Only a Get and a CompareAndSwap have a result. If the proof is the failure at the end of a recording
// (Adopted), each operation counts.
func (h *History) refutedAt() (at netsim.Time) {
	for _, i := range h.Key.Proof {
		o := h.Key.Operation(i)
		hasResult := o.Op.Kind == kv.Get || o.Op.Kind == kv.CompareAndSwap || h.Key.Adopted
		if hasResult && !o.Pending {
			at = max(at, o.Return)
		}
	}
	return at
}
