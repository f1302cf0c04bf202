package histories

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/viz/internal/rule"
	"raftarium/viz/scene/internal/canvas"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/viewtext"
)

// finding is the view's heading. It states what the linearizability checker found: a valid order, a set of
// contradictory operations, or neither.
type finding struct {
	title, detail string
	color         draw.Color
}

// findingOf builds the heading. Its verdict includes a time, because it may differ from the top bar's verdict, which
// applies at the playhead.
func findingOf(cv *canvas.Canvas, v *cluster.View, h *History) finding {
	const keyBytes = 24
	k, th := h.Key, cv.Theme
	switch {
	case k == nil:
		return finding{title: "Searching for an order…", color: th.Dim}
	case len(k.Calls) == 0:
		f := finding{title: "No operations yet", color: th.Dim}
		f.detail = "Each Put, Append and Get on a key appears here as a bar, from its request to its reply."
		if v.Active == 0 { // Active counts the clients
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
			t.Str(", later in this run")
		}
		return finding{title: t.End(), detail: k.Reason, color: th.Danger}
	case k.Linearizable == check.Unknown && k.Reason != "": // a recording told the checker to skip its search
		t.Str(": no order is shown for ").Str(itsOperations(k))
		return finding{title: t.End(), detail: k.Reason, color: th.Text}
	case k.Linearizable == check.Unknown:
		detail := "Too many of " + itsOperations(k) + " overlap. The search found no valid order, but couldn't prove that none exists."
		return finding{title: t.Str(": the checker gave up").End(), detail: detail, color: th.Warning}
	}

	t.Str(" is linearizable up to ").Clock(h.knownUntil()).Str(" s")
	f := finding{title: t.End(), detail: explainOrder(k), color: th.OK}
	// Don't let a linearizable key suggest that the run is correct when another checker found a violation.
	violations := v.Verdict.Violations
	if len(violations) > 0 {
		f.color = th.Warning
	}
	// A truncated history is missing its later operations, so it can't prove that no client was affected.
	if slices.ContainsFunc(violations, rule.IsDamage) && !k.Truncated {
		f.detail = f.title + ". " + f.detail
		f.title = "No client has seen a wrong result for key " + key + " yet"
	}
	return f
}

// itsOperations returns "its operation" or "its 5 operations", for a sentence about the key.
func itsOperations(k *check.KeyHistory) string {
	if len(k.Calls) == 1 {
		return "its operation"
	}
	return fmt.Sprintf("its %d operations", len(k.Calls))
}

// explainOrder returns the heading's detail text for a linearizable history.
func explainOrder(k *check.KeyHistory) string {
	switch {
	case k.Truncated:
		return fmt.Sprintf("The checker keeps only this key's first %d operations. A dot marks when each takes effect.", len(k.Calls))
	case len(k.Order) < len(k.Calls):
		return fmt.Sprintf("The numbered order includes %d of the %d operations, and explains every result. "+
			"A dashed operation has no result. It may take effect later or never, even if its client gave up.", len(k.Order), len(k.Calls))
	}
	return "The numbered order explains " + itsOperations(k) + ". Each takes effect at its dot, between its request and its reply."
}

// refutedAt returns when the history stopped being linearizable, which is when the last result in the proof was
// returned. Only Get and CompareAndSwap have results, but every operation counts if the proof was adopted from a
// recording's final failure.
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
