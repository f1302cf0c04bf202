package histories

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/words"
)

// finding is the heading of the view.
type finding struct {
	title, detail string
	color         draw.Color
}

// finding returns the heading. It names its time, because the verdict in the top bar is that of the playhead.
func (h *historyPlot) finding() finding {
	const keyBytes = 24
	k, th := h.Key, h.Theme
	switch {
	case k == nil:
		return finding{title: "Searching for an order…", color: th.Dim}
	case len(k.Calls) == 0:
		f := finding{title: "No operations yet", color: th.Dim}
		f.detail = "Each Put, Append and Get of a key appears here as a bar, from its invocation to its return."
		if h.View.Active == 0 {
			f.title = "This run has no clients"
		}
		return f
	}

	key := script.Visible(words.Tail(k.Key, keyBytes))
	t := h.Texts.Begin().Str("Key ").Str(key)
	switch {
	case k.Linearizable == check.No:
		t.Str(" is not linearizable from ").Clock(h.refuted()).Str(" s on")
		if h.Now < h.refuted() {
			t.Str(", after the playhead")
		}
		return finding{title: t.End(), detail: k.Reason, color: th.Danger}
	case k.Linearizable == check.Unknown && k.Reason != "":
		return finding{title: t.Str(": ").Str(itsOperations(k)).Str(", without an order").End(), detail: k.Reason, color: th.Text}
	case k.Linearizable == check.Unknown:
		detail := "Too many of " + itsOperations(k) + " overlap. The search found neither an order nor a proof that there is none."
		return finding{title: t.Str(": the checker gave up").End(), detail: detail, color: th.Warning}
	}

	f := finding{title: t.Str(" is linearizable up to ").Clock(h.known()).Str(" s").End(), detail: explainOrder(k), color: th.OK}
	violations := h.View.Verdict.Violations
	if len(violations) > 0 {
		f.color = th.Warning
	}
	if slices.ContainsFunc(violations, isDamage) && !k.Truncated {
		f.detail = f.title + ". " + f.detail
		f.title = "No client has seen the damage in key " + key + " yet"
	}
	return f
}

// isDamage reports whether a violation is more than a delay.
func isDamage(v check.Violation) bool {
	return v.Property != check.Progress && v.Property != check.ChangeEnds
}

func itsOperations(k *check.KeyHistory) string {
	if len(k.Calls) == 1 {
		return "its operation"
	}
	return fmt.Sprintf("its %d operations", len(k.Calls))
}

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

// refuted returns the time at which the last result of the proof returned.
func (h *History) refuted() (at netsim.Time) {
	for _, i := range h.Key.Proof {
		o := h.Key.Operation(i)
		hasResult := o.Op.Kind == kv.Get || o.Op.Kind == kv.CompareAndSwap || h.Key.Adopted
		if hasResult && !o.Pending {
			at = max(at, o.Return)
		}
	}
	return at
}
