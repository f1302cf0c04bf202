package docs

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"raftarium/netsim/cluster/script"
)

// limit is a limit of scenarios. The parser must accept the scenario fits, and refuse the
// scenario exceeds.
type limit struct{ what, text, fits, exceeds string }

func limits() []limit {
	between := func(what, line string, lo, hi int, text string) []limit {
		if text == "" {
			text = fmt.Sprintf("%d to %d", lo, hi)
		}
		return []limit{
			{what, text, fmt.Sprintf(line, hi), fmt.Sprintf(line, hi+1)},
			{"", text, fmt.Sprintf(line, lo), fmt.Sprintf(line, lo-1)},
		}
	}
	const longest = 65_536
	note := func(length int) string {
		const verb = "at 1s note "
		return verb + strings.Repeat("x", length-len(verb))
	}
	all := []limit{
		{"size of a scenario file", fmt.Sprintf("%d MB", script.MaxFile>>20), "", strings.Repeat("#\n", script.MaxFile/2+1)},
		{"length of a line", fmt.Sprintf("%d bytes", longest), note(longest), note(longest + 1)},
		{"length of a run, and any other duration", fmt.Sprintf("%.0fh", script.MaxDuration.Hours()), "for 1000h", "for 1001h"},
	}
	all = append(all, between("servers", "servers %d", 1, script.MaxServers, "")...)
	all = append(all, between("clients", "clients %d", 0, script.MaxClients, "")...)
	all = append(all, between("keys of the workload (`keys`)", "keys %d", 1, script.MaxKeys, "")...)
	all = append(all, between("operations in flight for each client (`window`)", "window %d", 1, script.MaxWindow, "")...)
	all = append(all, between("sessions that a server keeps (`sessions`)", "sessions %d", 1, script.MaxSessions, "")...)
	all = append(all, between("log size for a snapshot (`snapshot`)", "snapshot %d", script.MinSnapshot, script.MaxSnapshot,
		fmt.Sprintf("%d bytes to %d GB", script.MinSnapshot, script.MaxSnapshot>>30))...)
	all = append(all, between("uncommitted commands of a leader (`uncommitted`)", "uncommitted %d", 1, script.MaxUncommitted,
		fmt.Sprintf("1 byte to %d GB", script.MaxUncommitted>>30))...)
	return append(all,
		limit{"longest latency of a message", "at least 1us", "latency 0s..1us", "latency 0s..999ns"},
		limit{"heartbeat interval", "at least 100us", "heartbeat 100us", "heartbeat 99us"},
		limit{"election timeout", "at least 100us", "election 100us..1ms", "election 99us..1ms"},
		limit{"futures of a run", fmt.Sprint(script.MaxFutures), futures(script.MaxFutures, 0, 1), futures(script.MaxFutures+1, 0, 1)},
		limit{"actions in the visualizer or in a file with futures, counted once for each future that has them", fmt.Sprint(script.MaxSteps),
			futures(200, script.MaxSteps/200, 1), futures(200, script.MaxSteps/200+1, 1)},
		limit{"name of a future", fmt.Sprintf("%d characters", script.MaxName), futures(2, 0, script.MaxName), futures(2, 0, script.MaxName+1)},
	)
}

// futures returns a file with n futures that share some steps. The first has a name of the given length.
func futures(n, steps, name int) string {
	text := fmt.Sprintf("\"needs raftarium format 2\"\nfuture 1 %q\n%s", strings.Repeat("x", name), strings.Repeat("at 1s heal\n", steps))
	for i := 2; i <= n; i++ {
		text += fmt.Sprintf("future %d from 1 at 2s\n", i)
	}
	return text
}

// limitTable returns the table of limits after it has tried each one.
func limitTable(t *testing.T) string {
	t.Helper()
	opens := func(text string) error {
		sc, err := script.Parse(strings.NewReader("servers 3\n"+text), "limit")
		if strings.HasPrefix(text, "servers ") {
			sc, err = script.Parse(strings.NewReader(text), "limit")
		}
		if err == nil {
			err = sc.Check(nil)
		}
		return err
	}
	var b strings.Builder
	b.WriteString("| subject | limit |\n|---|---|\n")
	for _, l := range limits() {
		if err := opens(l.fits); err != nil {
			t.Errorf("the scenario %.60q (%d bytes in all) is within the documented limits, want it accepted, got: %v", l.fits, len(l.fits), err)
		}
		if opens(l.exceeds) == nil {
			t.Errorf("the scenario %.60q (%d bytes in all) is accepted, want an error because of the limit (%s: %s)",
				l.exceeds, len(l.exceeds), cmp.Or(l.what, "allowed range"), l.text)
		}
		if l.what != "" {
			fmt.Fprintf(&b, "| %s | %s |\n", l.what, l.text)
		}
	}
	return b.String()
}
