package scene

import (
	"strconv"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/text"
)

// texts builds strings with few allocations. It cuts them from one large builder, whose written
// bytes never change. A full builder is replaced, and its strings keep it alive.
type texts struct {
	sb    strings.Builder
	start int
}

const textsChunk = 16 << 10

// begin starts a string. The chain of calls ends with end.
//
//go:noinline
func (t *texts) begin() *texts {
	if t.sb.Cap()-t.sb.Len() < 512 {
		t.sb.Reset()
		t.sb.Grow(textsChunk)
	}
	t.start = t.sb.Len()
	return t
}

//go:noinline
func (t *texts) str(s string) *texts {
	t.sb.WriteString(s)
	return t
}

//go:noinline
func (t *texts) bytes(b []byte) *texts {
	t.sb.Write(b)
	return t
}

func (t *texts) num(n uint64) *texts {
	var buf [20]byte
	t.sb.Write(strconv.AppendUint(buf[:0], n, 10))
	return t
}

// end returns the text since begin.
//
//go:noinline
func (t *texts) end() string { return t.sb.String()[t.start:] }

func (t *texts) server(id raft.ID) *texts {
	if id == raft.None {
		return t.str("nobody")
	}
	return t.str("S").num(uint64(id))
}

func (t *texts) client(id kv.ClientID) *texts { return t.str("C").num(uint64(id)) }

func (t *texts) endpoint(e script.Endpoint) *texts {
	if e.Server != raft.None {
		return t.server(e.Server)
	}
	return t.client(e.Client)
}

// plural writes "1 vote" or "2 votes".
func (t *texts) plural(n int, one, many string) *texts {
	t.num(uint64(n)).str(" ")
	if n == 1 {
		return t.str(one)
	}
	return t.str(many)
}

// span writes "18" or "18–19".
func (t *texts) span(from, to raft.Index) *texts {
	t.num(uint64(from))
	if to > from {
		t.str("–").num(uint64(to))
	}
	return t
}

// clock writes a virtual time in seconds with three decimals, "12.471".
func (t *texts) clock(at netsim.Time) *texts {
	ms := uint64(max(at, 0)) / 1e6
	return t.num(ms/1000).str(".").digits(ms%1000, 3)
}

// lasts writes a duration in a readable unit: "1.9 s", "180 ms", "0.4 ms".
func (t *texts) lasts(d time.Duration) *texts {
	d = max(d, 0)
	switch us := uint64(d / time.Microsecond); {
	case d >= 10*time.Second:
		return t.num(us / 1e6).str(" s")
	case d >= time.Second:
		return t.num(us / 1e6).str(".").num(us / 1e5 % 10).str(" s")
	case d >= 10*time.Millisecond:
		return t.num(us / 1e3).str(" ms")
	default:
		return t.num(us / 1e3).str(".").num(us / 100 % 10).str(" ms")
	}
}

// digits writes n with leading zeros.
func (t *texts) digits(n uint64, width int) *texts {
	for p, i := uint64(10), 1; i < width; p, i = p*10, i+1 {
		if n < p {
			t.str("0")
		}
	}
	return t.num(n)
}

// op writes the long form of an operation: "append x 41".
func (t *texts) op(o *kv.Op) *texts {
	var buf [96]byte
	t.sb.Write(cluster.AppendOperation(buf[:0], o))
	return t
}

// shortOp writes the short form of an operation, as in a log cell: "x+=41".
func (t *texts) shortOp(o *kv.Op) *texts {
	var buf [96]byte
	short, _ := cluster.AppendShortOperation(buf[:0], o)
	t.sb.Write(short)
	return t
}

// shown returns a value without the trailing space that separates appended values. It returns
// quotes for an empty value.
func shown(value string) string {
	if v := strings.TrimRight(value, " "); v != "" {
		return v
	}
	return `""`
}

// end returns s, or an ellipsis and the last n bytes of a longer s.
func end(s string, n int) string {
	if len(s) <= n {
		return s
	}
	return text.Ellipsis + tail(s, n)
}

// tail returns s, or the last n bytes of a longer s. It does not split a rune.
func tail(s string, n int) string {
	if len(s) <= n {
		return s
	}
	i := len(s) - n
	for i < len(s) && s[i]&0xc0 == 0x80 {
		i++
	}
	return s[i:]
}

// decodedEntry has the short text of a log entry, and its operation.
type decodedEntry struct {
	cellText
	op      operation
	command kv.Op // zero for an entry without a command of this service
}

// cellText is the label of a log cell.
type cellText struct {
	text  string
	value int // the position of an operation's value in text, or 0
}

// cell returns the short text of a log entry.
func (cv *canvas) cell(e *raft.Entry) string { return cv.decoded(e).text }

// decoded decodes a log entry. Entries are immutable and the servers share their data, so the address
// of the data is the key of the cache.
func (cv *canvas) decoded(e *raft.Entry) decodedEntry {
	if e.Kind == raft.EntryNoOp {
		return decodedEntry{cellText: cellText{text: "no-op"}}
	}
	if len(e.Data) == 0 {
		return decodedEntry{cellText: cellText{text: "empty"}}
	}
	if d, ok := cv.cells[&e.Data[0]]; ok {
		return d
	}
	if cv.cells == nil || len(cv.cells) >= cellsKept {
		cv.cells = map[*byte]decodedEntry{} // room for cellsKept would take 900 KB
	}
	d := decodedEntry{cellText: cellText{text: "?"}} // not a command of this service
	if e.Kind == raft.EntryConfig {
		d.text = configCell(e.Data)
	} else if label, ok := cluster.Label(e.Data); ok {
		d.text = label
	} else if cmd, err := kv.DecodeCommand(e.Data); err == nil {
		var buf [96]byte
		short, value := cluster.AppendShortOperation(buf[:0], &cmd.Op)
		d = decodedEntry{cellText{string(short), value}, operation{cmd.Client, cmd.Seq}, cmd.Op}
	}
	cv.cells[&e.Data[0]] = d
	return d
}

// cellsKept is the maximum number of cached texts. No screen shows as many cells.
const cellsKept = 4096

// said contains the texts of the node of a message. They stay valid while the values in
// saidOf do not change.
type said struct {
	id, label, value string
	of               saidOf
}

// saidOf contains all values on which the texts of a node depend.
type saidOf struct {
	message netsim.EventID
	payload any // a pointer, because different runs have the same event numbers
	lost    bool
}

// sayingsKept is the maximum number of cached nodes: several screens.
const sayingsKept = 4096

// said returns the cached texts of a node, or an empty entry for the caller to fill.
func (cv *canvas) said(of saidOf) *said {
	// The key is a number and not the whole saidOf, because each frame looks up hundreds.
	place := uint64(of.message)
	v := cv.sayings[place]
	if v != nil && v.of == of {
		return v
	}
	if v == nil {
		v = cv.freshSaid()
		cv.sayings[place] = v
	}
	*v = said{of: of}
	return v
}

func (cv *canvas) freshSaid() *said {
	if cv.sayings == nil || len(cv.sayings) >= sayingsKept {
		cv.sayings = make(map[uint64]*said, 1024)
	}
	if len(cv.fresh) == 0 {
		cv.fresh = make([]said, 256)
	}
	v := &cv.fresh[0]
	cv.fresh = cv.fresh[1:]
	return v
}
