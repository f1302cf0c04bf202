package scene

import (
	"bytes"
	"slices"
	"strings"
	"unicode/utf8"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

type keyView struct {
	*canvas
	View *cluster.View
}

// Keys draws the applied keys and values of all servers side by side. It compares them with the
// server that has the highest applied index. A different value is marked as behind, or as wrong if
// the applied indices are equal. first is the scroll position, as a number of keys. Keys returns
// the number of visible keys and the number of all keys.
func (f *Frame) Keys(area draw.Rect, first int) (shown, total int) {
	kt := f.keyView()
	v := kt.View
	ref := mostApplied(v)
	kt.Tree.Add(ui.Node{ID: "keys", Role: ui.RoleGroup, Label: "Keys and values", Rect: area, Focusable: ref != nil && len(ref.KV.Keys) > 0})
	if ref == nil || area.Empty() {
		return 0, 0
	}
	kt.List.Clip(area)
	k := keyTable{ref: ref, pad: kt.pt(16)}
	if kt.Options.Narrow {
		k.pad = 12
	}
	total = len(ref.KV.Keys)
	first = min(max(first, 0), max(total-1, 0))
	k.names = min(kt.pt(96), area.W*0.22)
	k.column = (area.W - 2*k.pad - k.names) / float32(len(v.Servers))
	if k.column < kt.pt(62) {
		shown = kt.keysByValue(area, k, first)
	} else {
		shown = kt.keysByServer(area, k, first)
	}
	kt.List.Clip(draw.Rect{})
	return shown, total
}

type keyTable struct {
	ref                *cluster.ServerView
	pad, names, column float32
}

// mostApplied returns the server with the highest applied index, or the first of several.
func mostApplied(v *cluster.View) *cluster.ServerView {
	var best *cluster.ServerView
	for i := range v.Servers {
		s := &v.Servers[i]
		if best == nil || s.Up && (!best.Up || s.KV.Applied > best.KV.Applied) {
			best = s
		}
	}
	return best
}

// valueAt returns a server's value for a key. The keys are sorted.
func valueAt(s *cluster.ServerView, key string) (value []byte, ok bool) {
	i, ok := slices.BinarySearchFunc(s.KV.Keys, key, func(e kv.KeyValue, k string) int { return strings.Compare(e.Key, k) })
	if !ok {
		return nil, false
	}
	return s.KV.Keys[i].Value, true
}

// standing is the result of the comparison of a server's value with the reference.
type standing uint8

const (
	same   standing = iota
	behind          // the server has a lower applied index
	wrong           // the applied indices are equal, and the values differ
)

func (k *keyTable) standing(s *cluster.ServerView, value []byte, ok bool, want []byte, has bool) standing {
	switch {
	case ok == has && bytes.Equal(value, want):
		return same
	case s.KV.Applied < k.ref.KV.Applied:
		return behind
	}
	return wrong
}

// keysByServer draws the table with a column for each server.
func (kt *keyView) keysByServer(area draw.Rect, k keyTable, first int) (shown int) {
	v, th, t := kt.View, kt.theme, &kt.texts
	x0 := area.X + k.pad
	y := area.Y + kt.pt(14)
	kt.head(draw.Point{X: x0, Y: y}, "KEY")
	for i := range v.Servers {
		s := &v.Servers[i]
		x := x0 + k.names + k.column*float32(i)
		c := th.Text
		if !s.Up {
			c = th.Dim
		}
		name := t.begin().server(s.ID).end()
		kt.text(draw.Point{X: x, Y: y}, name, draw.SansBold, sizeNote, draw.Left, c)
		w := kt.width(name, draw.SansBold, sizeNote)
		note := t.begin().str("at ").num(uint64(s.KV.Applied)).end()
		if !s.Up {
			note = "down"
		}
		if w+kt.width(note, draw.Sans, sizeSmall)+kt.pt(8) < k.column {
			kt.text(draw.Point{X: x + w + kt.pt(6), Y: y}, note, draw.Sans, sizeSmall, draw.Left, th.Dim)
		}
	}
	y += kt.pt(14)
	row := kt.pt(27)
	fits := max(int((area.Y+area.H-y)/row), 1)
	first = min(first, max(len(k.ref.KV.Keys)-fits, 0))
	kt.thumb(draw.Rect{X: area.X, Y: y, W: area.W, H: float32(fits) * row}, float32(first)*row, float32(len(k.ref.KV.Keys))*row)
	if len(k.ref.KV.Keys) == 0 {
		kt.text(draw.Point{X: x0, Y: y + row/2}, "no keys yet", draw.Sans, sizeBody, draw.Left, th.Dim)
	}
	for i := first; i < len(k.ref.KV.Keys) && y+row <= area.Y+area.H; i++ {
		e := &k.ref.KV.Keys[i]
		kt.List.Line(th.Line, 1, draw.Point{X: x0, Y: y}, draw.Point{X: area.X + area.W - k.pad, Y: y})
		kt.text(draw.Point{X: x0, Y: y + row/2}, kt.fitEnds(e.Key, draw.Sans, sizeNote, k.names-kt.pt(10)), draw.Sans, sizeNote, draw.Left, th.Text)
		differs := 0
		for j := range v.Servers {
			r := draw.Rect{X: x0 + k.names + k.column*float32(j), Y: y, W: k.column, H: row}
			if kt.keyValue(r, &k, &v.Servers[j], e) != same {
				differs++
			}
		}
		kt.keyNode(e, differs, draw.Rect{X: x0, Y: y, W: area.W - 2*k.pad, H: row})
		y += row
		shown++
	}
	return shown
}

// keyValue draws one value with its length, and a mark if it differs.
func (kt *keyView) keyValue(r draw.Rect, k *keyTable, s *cluster.ServerView, e *kv.KeyValue) standing {
	th, t := kt.theme, &kt.texts
	if !s.Up {
		kt.text(draw.Point{X: r.X, Y: r.Y + r.H/2}, "–", draw.Sans, sizeNote, draw.Left, th.Dim)
		return same
	}
	value, ok := valueAt(s, e.Key)
	st := k.standing(s, value, ok, e.Value, true)
	c := th.Text
	right := r.X + r.W - kt.pt(18) // leave a gap before the next value
	switch st {
	case behind:
		c = th.Dim
		kt.List.DashedBox(draw.Rect{X: r.X - kt.pt(5), Y: r.Y + 3, W: r.W - kt.pt(3), H: r.H - 6}, 4, 0, th.Warning.Fade(0.8), 1.25, 3, 3)
	case wrong:
		c = th.Danger
		kt.List.Box(draw.Rect{X: r.X - kt.pt(5), Y: r.Y + 3, W: r.W - kt.pt(3), H: r.H - 6}, 4, th.Danger.Fade(0.14), th.Danger, 1.5)
	}
	length := ""
	if ok && len(value) > 0 {
		length = t.begin().num(uint64(len(value))).str(" B").end()
	}
	lw := kt.width(length, draw.Sans, sizeSmall)
	room := right - r.X
	line := "none"
	if ok && len(value) == 0 {
		line = `""`
	} else if ok {
		if room-lw > kt.pt(34) {
			kt.text(draw.Point{X: right, Y: r.Y + r.H/2}, length, draw.Sans, sizeSmall, draw.Right, th.Dim)
			room -= lw + kt.pt(5)
		}
		line = kt.valueTail(value, room)
	}
	kt.text(draw.Point{X: r.X, Y: r.Y + r.H/2}, line, draw.Sans, sizeNote, draw.Left, c)
	return st
}

// valueTail returns the longest end of a value that fits into w. Appends change the end.
func (cv *canvas) valueTail(value []byte, w float32) string {
	size := cv.pt(sizeNote)
	dots := text.Advance(draw.Sans, size, '…')
	used, kept := float32(0), len(value) // the width beside the ellipsis
	for from := len(value); from > 0; {
		r, n := utf8.DecodeLastRune(value[:from])
		if used += text.Advance(draw.Sans, size, r); used > w {
			return cv.texts.begin().str(text.Ellipsis).bytes(value[wordStart(value, kept):]).end()
		}
		if from -= n; used+dots <= w {
			kept = from
		}
	}
	return cv.texts.begin().bytes(value).end()
}

// wordStart returns the start of the first whole word after from. It returns from if more than half
// of the rest would be lost.
func wordStart(value []byte, from int) int {
	if from == 0 || value[from-1] == ' ' {
		return from
	}
	if sp := bytes.IndexByte(value[from:], ' '); sp >= 0 && 2*sp <= len(value)-from {
		return from + sp // include the space, which separates the word from the ellipsis
	}
	return from
}

func (kt *keyView) keyNode(e *kv.KeyValue, differs int, r draw.Rect) {
	t := kt.texts.begin().plural(len(e.Value), "byte", "bytes").str(", ends in ").bytes(e.Value[max(len(e.Value)-24, 0):])
	if differs > 0 {
		t.str(", differs on ").plural(differs, "server", "servers")
	}
	value := t.end()
	kt.Tree.Add(ui.Node{
		ID:   kt.texts.begin().str("key/").str(e.Key).end(),
		Role: ui.RoleText, Label: e.Key, Value: value, Rect: r,
	})
}

// values returns the number of different values for a key on the running servers.
func (kt *keyView) values(key string) (n int) {
	done := uint64(0) // a set of server positions
	for j := range kt.View.Servers {
		if done>>j&1 == 0 && kt.View.Servers[j].Up {
			done |= kt.sameValue(j, key)
			n++
		}
	}
	return n
}

// keysByValue draws the table if there is no room for columns. Below each key it lists the
// different values with their servers.
func (kt *keyView) keysByValue(area draw.Rect, k keyTable, first int) (shown int) {
	v, th := kt.View, kt.theme
	x0, right := area.X+k.pad, area.X+area.W-k.pad
	y := area.Y + kt.pt(14)
	kt.head(draw.Point{X: x0, Y: y}, "KEYS")
	y += kt.pt(12)
	line := kt.pt(21)
	if len(k.ref.KV.Keys) == 0 {
		kt.text(draw.Point{X: x0, Y: y + line/2}, "no keys yet", draw.Sans, sizeBody, draw.Left, th.Dim)
	}
	height := func(i int) (groups int, tall float32) {
		groups = kt.values(k.ref.KV.Keys[i].Key)
		return groups, line*float32(groups) + kt.pt(6)
	}
	// The last page is full, so scrolling ends there.
	end := len(k.ref.KV.Keys)
	for room := area.Y + area.H - y; end > 0; end-- {
		_, tall := height(end - 1)
		if room -= tall; room < 0 {
			break
		}
	}
	for i := min(first, end); i < len(k.ref.KV.Keys); i++ {
		e := &k.ref.KV.Keys[i]
		groups, tall := height(i)
		if y+tall > area.Y+area.H {
			break
		}
		kt.List.Line(th.Line, 1, draw.Point{X: x0, Y: y}, draw.Point{X: right, Y: y})
		kt.text(draw.Point{X: x0, Y: y + kt.pt(3) + line/2}, kt.fitEnds(e.Key, draw.Sans, sizeNote, k.names-kt.pt(8)), draw.Sans, sizeNote, draw.Left, th.Text)
		row := y + kt.pt(3)
		done := uint64(0) // a set of server positions
		for j := range v.Servers {
			if done>>j&1 == 1 || !v.Servers[j].Up {
				continue
			}
			set := kt.sameValue(j, e.Key)
			done |= set
			kt.keyGroup(draw.Rect{X: x0 + k.names, Y: row, W: right - x0 - k.names, H: line}, &k, j, set, e)
			row += line
		}
		kt.keyNode(e, groups-1, draw.Rect{X: x0, Y: y, W: right - x0, H: tall})
		y += tall
		shown++
	}
	return shown
}

// sameValue returns the set of running servers that have the same value for a key as server j. A
// bit is a position in the view.
func (kt *keyView) sameValue(j int, key string) (set uint64) {
	want, has := valueAt(&kt.View.Servers[j], key)
	for i := range kt.View.Servers {
		s := &kt.View.Servers[i]
		if value, ok := valueAt(s, key); s.Up && ok == has && bytes.Equal(value, want) {
			set |= 1 << i
		}
	}
	return set
}

func (kt *keyView) keyGroup(r draw.Rect, k *keyTable, j int, set uint64, e *kv.KeyValue) {
	th, t := kt.theme, kt.texts.begin()
	up, n := 0, 0
	for i := range kt.View.Servers {
		if kt.View.Servers[i].Up {
			up++
		}
		if set>>i&1 == 1 {
			if n++; n > 1 {
				t.str(" ")
			}
			t.server(kt.View.Servers[i].ID)
		}
	}
	who := t.end()
	if n == up {
		who = "all"
	}
	s := &kt.View.Servers[j]
	value, ok := valueAt(s, e.Key)
	c := th.Text
	switch k.standing(s, value, ok, e.Value, true) {
	case behind:
		c = th.Warning
	case wrong:
		c = th.Danger
	}
	y := r.Y + r.H/2
	who = kt.fit(who, draw.Sans, sizeLabel, r.W*0.45)
	kt.text(draw.Point{X: r.X + r.W, Y: y}, who, draw.Sans, sizeLabel, draw.Right, th.Dim)
	line := "none"
	if ok && len(value) == 0 {
		line = `""`
	} else if ok {
		line = kt.valueTail(value, r.W-kt.width(who, draw.Sans, sizeLabel)-kt.pt(10))
	}
	kt.text(draw.Point{X: r.X, Y: y}, line, draw.Sans, sizeNote, draw.Left, c)
}
