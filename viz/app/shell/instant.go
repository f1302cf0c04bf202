package shell

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"raftarium/netsim"
	"raftarium/viz/internal/names"
	"raftarium/web/link"
)

var timeForm = form{
	title: "Go to a time", help: "Type a time such as 2.1s, 1:30.5 or 750ms, or an event such as #1820.", ok: "Go",
	mode: "text",
	submit: func(m *model, text string) string {
		to, err := parseInstant(text)
		if err == nil {
			to.apply(m)
		}
		return problem(err)
	},
}

// parseInstant reads a duration ("2.1s"), seconds ("2.1"), the format of the clock ("1:30.5"), or
// the number of an event ("#1820", "event 1820").
func parseInstant(text string) (visit, error) {
	t := strings.ToLower(strings.Join(strings.Fields(text), ""))
	wrong := fmt.Errorf("%s is not an instant: write a time such as 2.1s or 1:30.5, or an event such as #1820", names.Quoted(text))
	if digits := strings.TrimPrefix(strings.TrimPrefix(t, "event"), "#"); digits != t {
		n, err := strconv.ParseUint(digits, 10, 53)
		if err != nil {
			return visit{}, wrong
		}
		return visit{event: netsim.EventID(max(n, 1))}, nil
	}
	if _, after, ok := strings.Cut(t, ","); ok && len(after)-len(strings.TrimLeft(after, "0123456789")) == 3 {
		return visit{}, wrong // 1,500 has two meanings
	}
	if strings.Count(t, ":") == 2 {
		t = strings.Replace(t, ":", "h", 1)
	}
	t = strings.NewReplacer(",", ".", ":", "m", "min", "m").Replace(t)
	if strings.TrimRight(t, "0123456789") != t {
		t += "s"
	}
	d, err := time.ParseDuration(t)
	switch {
	case err != nil || d < 0:
		return visit{}, wrong
	case d > link.MaxAt:
		return visit{}, fmt.Errorf("%s is too late: the limit is %v", names.Quoted(text), link.MaxAt)
	}
	return visit{at: netsim.Time(d)}, nil
}
