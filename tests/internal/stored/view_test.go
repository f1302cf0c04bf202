//go:build slow

package stored

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// observe returns the value of a timed fact's subject, such as `leader` or `log s1`, in the moment that v shows.
func observe(v *cluster.View, subject string) string {
	values := clusterValues(v)
	for i := range v.Servers {
		s := &v.Servers[i]
		var terms []string
		for _, entry := range s.Raft.Log {
			terms = append(terms, fmt.Sprintf("%d", entry.Term))
		}
		values["log "+s.ID.String()] = strings.Join(terms, " ")
		values["term "+s.ID.String()] = fmt.Sprintf("%d", s.Raft.Term)
		values["role "+s.ID.String()] = s.Raft.Role.String()
	}
	for _, c := range v.Clients {
		values["read "+c.ID.String()] = strconv.Quote(string(c.Last.Value)) // the result of its last Get
		values["swapped "+c.ID.String()] = yesOrNo(c.Last.Swapped)
		values["waits "+c.ID.String()] = yesOrNo(c.Busy)
		values["window "+c.ID.String()] = strconv.Itoa(c.Window)
	}
	if value, ok := values[subject]; ok {
		return value
	}

	switch kind, rest, _ := strings.Cut(subject, " "); kind {
	case "cut":
		from, to, _ := strings.Cut(rest, " ")
		return yesOrNo(v.IsCut(endpoint(from), endpoint(to)))
	case "key":
		return votersValue(v, rest, slices.Clone)
	case "letters": // for Appends whose order depends on the run
		return votersValue(v, rest, func(value []byte) []byte { return slices.Sorted(slices.Values(value)) })
	}
	return "no such subject"
}

// clusterValues maps the subjects that concern the whole cluster to their values.
func clusterValues(v *cluster.View) map[string]string {
	var up, down, paused, states, sessions []string
	compacted := false
	for i := range v.Servers {
		s := &v.Servers[i]
		if s.Up {
			up = append(up, s.ID.String())
		} else {
			down = append(down, s.ID.String())
		}
		if s.Paused {
			paused = append(paused, s.ID.String())
		}
		compacted = compacted || s.Raft.Snapshot.Index > 0
		states = append(states, fmt.Sprintf("%d/%d/%d", s.Raft.Term, s.Raft.Last(), s.Raft.Commit))
	}

	leaderName := ""
	if leader := v.Leader(); leader != nil {
		leaderName = leader.ID.String()
		for _, session := range leader.KV.Sessions {
			sessions = append(sessions, session.Client.String())
		}
	} else {
		sessions = []string{"no leader"}
	}

	return map[string]string{
		"up":        strings.Join(up, " "),
		"down":      strings.Join(down, " "),
		"paused":    strings.Join(paused, " "),
		"states":    strings.Join(states, " "), // each server's term, last index and commit index
		"compacted": yesOrNo(compacted),
		"leader":    leaderName,
		"led":       yesOrNo(leaderName != ""),
		"sessions":  sortedWords(sessions), // in the leader's table
		"members":   v.Config.String(),
		"violated":  yesOrNo(len(v.Verdict.Violations) > 0),

		"cuts":      strconv.Itoa(len(v.Network.Cuts)), // each direction counts
		"latency":   v.Network.Latency.String(),
		"loss":      v.Network.Loss.String(),
		"duplicate": v.Network.Duplicate.String(),
		"reorder":   v.Network.Reorder.String(),
		"detour":    v.Network.Detour.String(),
		"disk":      v.Network.Disk.String(),
		"clients":   strconv.Itoa(v.Active),
		"load":      fmt.Sprintf("%s %d", v.Load.Workload, v.Load.Keys),
		"reads":     v.Reads.String(),
		"without":   sortedWords(v.Without),
		"bug":       v.Bug,

		"puts":       fmt.Sprint(v.Stats.Puts),
		"appends":    fmt.Sprint(v.Stats.Appends),
		"gets":       fmt.Sprint(v.Stats.Gets),
		"swaps":      fmt.Sprint(v.Stats.CompareAndSwaps),
		"expired":    fmt.Sprint(v.Stats.Expired),
		"refused":    yesOrNo(v.Stats.Busy > 0),
		"swallowed":  yesOrNo(v.Stats.DuplicatesSuppressed > 0),                             // a duplicate entry was skipped
		"recognized": yesOrNo(v.Stats.DuplicatesSuppressed+v.Stats.AnsweredFromSession > 0), // or a retry was answered
	}
}

// votersValue returns the quoted value of key at the voters that are up, after normalize. If they disagree, it lists
// all their values.
func votersValue(v *cluster.View, key string, normalize func([]byte) []byte) string {
	var values []string
	for i := range v.Servers {
		s := &v.Servers[i]
		if !s.Up || s.Standing != cluster.Voter {
			continue
		}
		value := "none"
		for _, stored := range s.KV.Keys {
			if stored.Key == key {
				value = strconv.Quote(string(normalize(stored.Value)))
			}
		}
		values = append(values, value)
	}
	slices.Sort(values)
	return cmp.Or(strings.Join(slices.Compact(values), " and "), "no voter is up")
}

// endpoint parses a name such as s1 or c2.
func endpoint(name string) script.Endpoint {
	number, err := strconv.Atoi(name[1:])
	if err != nil {
		panic(fmt.Sprintf("%q is not a server or a client", name))
	}
	if name[0] == 's' {
		return script.Endpoint{Server: raft.ID(number)}
	}
	return script.Endpoint{Client: kv.ClientID(number)}
}
