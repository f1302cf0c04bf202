package probe

import (
	"fmt"
	"hash/fnv"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// layout has the path to each field of a struct, or nil if no name or several names match.
type layout [job.Fields][]int

var layouts = map[reflect.Type]*layout{} // guarded by mu

func pointee(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}

// deref follows pointers and interfaces. It returns the zero Value for nil.
func deref(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

func layoutOf(t reflect.Type) *layout {
	l := layouts[t]
	if l == nil {
		l = new(layout)
		layouts[t] = l
		for f := range job.Fields {
			if f != job.OK { // readResult applies the mappings of results, which have values
				l[f] = findField(t, byMapping(f))
			}
			if l[f] == nil {
				l[f] = findField(t, byName(f, f.Matches))
			}
			if l[f] == nil && f == job.Log && t.Name() == "Raft" { // its only slice of entries, under any name
				l[f] = findField(t, byName(f, func(string) bool { return true }))
			}
		}
	}
	return l
}

// matcher returns the path to the wanted field if that is the given one or lies within it, and
// otherwise nil.
type matcher func(reflect.StructField) []int

func byName(f job.Field, matches func(name string) bool) matcher {
	return func(sf reflect.StructField) []int {
		if matches(sf.Name) && typeFits(f, pointee(sf.Type)) {
			return sf.Index
		}
		return nil
	}
}

func byMapping(f job.Field) matcher {
	return func(sf reflect.StructField) []int {
		for _, m := range thisJob.Fields {
			names := m.Path()
			if m.Field() != f || names[0] != sf.Name {
				continue
			}
			if rest, t := nestedField(sf.Type, names[1:]); t != nil && typeFits(f, t) {
				return slices.Concat(sf.Index, rest)
			}
		}
		return nil
	}
}

// nestedField follows the names of nested fields. It returns the path to the last one and its type without
// pointers, or nil for both.
func nestedField(t reflect.Type, names []string) (path []int, last reflect.Type) {
	t = pointee(t)
	for _, name := range names {
		if t.Kind() != reflect.Struct {
			return nil, nil
		}
		sf, ok := t.FieldByName(name)
		if !ok {
			return nil, nil
		}
		path = append(path, sf.Index...)
		t = pointee(sf.Type)
	}
	return path, t
}

// findField returns the path to the least nested field that matches, if there is only one.
func findField(t reflect.Type, match matcher) []int {
	for depth := 0; depth < 3 && t.Kind() == reflect.Struct; depth++ {
		if found := findAtDepth(t, match, depth); len(found) == 1 {
			return found[0]
		} else if len(found) > 1 {
			break
		}
	}
	return nil
}

// findAtDepth returns the paths to the matching fields at one depth of nested structs.
func findAtDepth(t reflect.Type, match matcher, depth int) (paths [][]int) {
	for sf := range t.Fields() {
		inner := pointee(sf.Type)
		if depth == 0 {
			if path := match(sf); path != nil {
				paths = append(paths, path)
			}
		}
		if depth > 0 && inner.Kind() == reflect.Struct && inner.PkgPath() == t.PkgPath() && inner != t {
			for _, rest := range findAtDepth(inner, match, depth-1) {
				paths = append(paths, slices.Concat(sf.Index, rest))
			}
		}
	}
	return paths
}

func typeFits(f job.Field, t reflect.Type) bool {
	integer := readInt(reflect.Zero(t)) == 0
	switch f {
	case job.Log:
		return t.Kind() == reflect.Slice && layoutOf(pointee(t.Elem()))[job.EntryTerm] != nil
	case job.Next, job.Match:
		return t.Kind() == reflect.Slice && readInt(reflect.Zero(t.Elem())) == 0
	case job.OK, job.PreVote:
		return t.Kind() == reflect.Bool
	case job.Role:
		return integer || t.Kind() == reflect.String
	case job.Command:
		return t.Kind() == reflect.Interface
	}
	return integer
}

// get returns a field of a struct with this layout, or the zero Value.
func (l *layout) get(v reflect.Value, f job.Field) reflect.Value {
	if l[f] == nil {
		return reflect.Value{}
	}
	return fieldAt(v, l[f])
}

// fieldAt returns the field at a path, or the zero Value if a pointer on the way is nil.
func fieldAt(v reflect.Value, path []int) reflect.Value {
	for _, i := range path {
		if v = deref(v); !v.IsValid() {
			return v
		}
		v = v.Field(i)
	}
	return deref(v)
}

func (l *layout) readInt(v reflect.Value, f job.Field) int { return readInt(l.get(v, f)) }

// readInt returns an integer, with None for all negative ones. It returns Unknown for other types.
func readInt(v reflect.Value) int {
	switch {
	case v.CanInt():
		return max(int(v.Int()), tape.None)
	case v.CanUint():
		return max(int(v.Uint()), tape.None)
	case v.Kind() == reflect.Struct && v.Type().PkgPath() == "sync/atomic" && v.Type().Name() != "Bool":
		return readInt(v.FieldByName("v"))
	}
	return tape.Unknown
}

// commandText returns a short text for a command, which is the same before and after an RPC.
func commandText(v reflect.Value) string {
	const longest = 32
	if v = deref(v); v.CanInt() {
		return strconv.FormatInt(v.Int(), 10)
	}
	text := valueText(v, 0)
	if len(text) <= longest {
		return text
	}
	h := fnv.New32a()
	h.Write([]byte(text))
	return fmt.Sprintf("%s…%08x", strings.ToValidUTF8(text[:longest-10], ""), h.Sum32())
}

// valueText returns "" for all values that gob omits.
func valueText(v reflect.Value, depth int) string {
	if v = deref(v); !v.IsValid() || depth > 12 {
		return ""
	}
	var parts []string
	switch v.Kind() {
	case reflect.Chan, reflect.Func:
	case reflect.String:
		return v.String()
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				parts = append(parts, valueText(v.Field(i), depth+1))
			}
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			parts = append(parts, valueText(v.Index(i), depth+1))
		}
	case reflect.Map:
		for key, value := range v.Seq2() {
			parts = append(parts, valueText(key, depth+1)+":"+valueText(value, depth+1))
		}
		slices.Sort(parts)
	default:
		return scalarText(v)
	}
	return strings.TrimRight(strings.Join(parts, ","), ",")
}

// scalarText does not pass v to package fmt, which would call the student's String methods.
func scalarText(v reflect.Value) string {
	switch {
	case v.IsZero():
		return ""
	case v.CanInt():
		return strconv.FormatInt(v.Int(), 10)
	case v.CanUint():
		return strconv.FormatUint(v.Uint(), 10)
	case v.CanFloat():
		return fmt.Sprint(v.Float())
	case v.Kind() == reflect.Bool:
		return "true"
	}
	return v.Kind().String()
}

// readRequest interprets the arguments of an RPC between peers.
func readRequest(method string, args reflect.Value) tape.Message {
	t := pointee(args.Type())
	l := layoutOf(t)
	m := tape.Message{
		Request: tape.None, Term: l.readInt(args, job.MessageTerm), Commit: l.readInt(args, job.MessageCommit),
		Index: l.readInt(args, job.MessageIndex), IndexTerm: l.readInt(args, job.MessageIndexTerm),
	}
	_, name, _ := strings.Cut(strings.ToLower(method), ".")
	pre := l.get(args, job.PreVote)
	vote, appends := strings.Contains(name, "vote"), strings.Contains(name, "append")
	switch {
	case strings.Contains(name, "pre") || pre.IsValid() && pre.Bool():
	case strings.Contains(name, "reply") || strings.Contains(name, "resp") || strings.Contains(name, "result") || strings.HasSuffix(name, "ack"):
	case (vote || appends) && !require(t, needMessageTerm), m.Term < 0:
	case strings.Contains(name, "snap") && m.Index >= 0:
		m.RPC = tape.InstallSnapshot
	case l[job.OK] != nil: // an answer that travels as a request
	case vote && isPlainVote(pointee(args.Type()), pre.IsValid() || isMapped(job.VoteGranted)):
		m.RPC = tape.RequestVote
	case vote:
		warn(job.NotJudged, fmt.Sprintf("checks of votes, because %s has more fields than in Figure 2, and one could mark a pre-vote. If none does, name the result of the reply: --field voteGranted=NAME",
			pointee(args.Type()).Name()))
	case appends || strings.Contains(name, "heartbeat"):
		m.RPC = tape.AppendEntries
		readEntries(&m, l.get(args, job.Log))
		if appends && require(t, needEntries) {
			require(t, needPrevLogIndex)
			require(t, needLeaderCommit)
		}
	}
	return m
}

// isPlainVote reports whether a vote request has at most the four fields of Figure 2, and a flag
// for pre-votes. Another field could mark a vote that does not bind the voter.
func isPlainVote(t reflect.Type, flagged bool) bool { return flagged || t.NumField() <= 4 }

func readEntries(m *tape.Message, entries reflect.Value) {
	if !entries.IsValid() || entries.Len() == 0 {
		return
	}
	l := layoutOf(pointee(entries.Type().Elem()))
	for i := range entries.Len() {
		term := l.readInt(entries.Index(i), job.EntryTerm)
		if n := len(m.Terms); n == 0 || m.Terms[n-2] != term {
			m.Terms = append(m.Terms, term, 0)
		}
		m.Terms[len(m.Terms)-1]++
	}
	m.Last = l.entry(entries.Index(entries.Len() - 1)).Command
}

func (l *layout) entry(v reflect.Value) tape.Entry {
	if l[job.Command] == nil {
		return tape.Entry{Term: l.readInt(v, job.EntryTerm), Command: "?"}
	}
	return tape.Entry{Term: l.readInt(v, job.EntryTerm), Command: commandText(l.get(v, job.Command))}
}

// applyMsg is an ApplyMsg of any version of the course.
type applyMsg struct {
	isCommand, isSnapshot bool
	index, term           int
	command               string
	snapshot              []byte
}

func readApply(v reflect.Value) applyMsg {
	field := deref(v).FieldByName
	is := func(name string) bool { f := field(name); return f.Kind() == reflect.Bool && f.Bool() }
	switch {
	case is("SnapshotValid") && field("Snapshot").Kind() == reflect.Slice:
		return applyMsg{isSnapshot: true, index: readInt(field("SnapshotIndex")), term: readInt(field("SnapshotTerm")), snapshot: field("Snapshot").Bytes()}
	case is("CommandValid"):
		return applyMsg{isCommand: true, index: readInt(field("CommandIndex")), command: commandText(field("Command"))}
	case !field("CommandValid").IsValid() && !is("UseSnapshot"): // before 2018
		return applyMsg{isCommand: true, index: readInt(field("Index")), command: commandText(field("Command"))}
	}
	return applyMsg{}
}
