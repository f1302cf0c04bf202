package shell

import (
	"encoding/json"
	"fmt"
	"math/rand"
	"reflect"
	"slices"
	"strconv"
	"testing"
	"testing/quick"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// mirrorPage applies updates as web/page/mirror.js does.
type mirrorPage struct {
	Mirror
	described []string // the IDs of the nodes that the last update gave in full
}

func (p *mirrorPage) apply(t *testing.T, update string) {
	t.Helper()
	p.described = nil
	if update == "" {
		return
	}
	var u struct {
		Mirror
		Nodes []json.RawMessage `json:"nodes"`
	}
	if err := json.Unmarshal([]byte(update), &u); err != nil {
		t.Fatalf("decoding the update %s: %v", update, err)
	}

	before := map[string]ui.MirrorNode{}
	for _, n := range p.Nodes {
		before[n.ID] = n
	}
	p.Mirror = u.Mirror
	for _, raw := range u.Nodes {
		var id string
		if json.Unmarshal(raw, &id) == nil {
			p.Nodes = append(p.Nodes, before[id])
			continue
		}
		var n ui.MirrorNode
		if err := json.Unmarshal(raw, &n); err != nil {
			t.Fatalf("decoding the node %s: %v", raw, err)
		}
		p.Nodes = append(p.Nodes, n)
		p.described = append(p.described, n.ID)
	}
}

// withoutRepeats returns the first node with each ID.
func withoutRepeats(nodes []ui.MirrorNode) (first []ui.MirrorNode) {
	seen := map[string]bool{}
	for _, n := range nodes {
		if !seen[n.ID] {
			first = append(first, n)
		}
		seen[n.ID] = true
	}
	return first
}

// randomMirrorNode fills every field by reflection, so that a field that the encoder doesn't know fails the test.
func randomMirrorNode(random *rand.Rand) ui.MirrorNode {
	value, _ := quick.Value(reflect.TypeFor[ui.MirrorNode](), random)
	n := value.Interface().(ui.MirrorNode)
	n.ID = `node"` + strconv.Itoa(random.Intn(12))
	n.Label += []string{"", `"`, `\`, "\n", "\x00", "\x1f", "</div>"}[random.Intn(7)]
	n.Level = random.Intn(4)
	for i := range n.Rect {
		n.Rect[i] = float32(random.Intn(4000) - 2000)
	}
	return n
}

// changeMirror returns a copy of m with at most one random change.
func changeMirror(m Mirror, random *rand.Rand) Mirror {
	m.Nodes = slices.Clone(m.Nodes)
	i := random.Intn(len(m.Nodes) + 1)
	switch choice := random.Intn(9); {
	case choice == 0:
		m.Status = randomMirrorNode(random).Label
	case choice == 1:
		m.Focus = randomMirrorNode(random).ID
	case choice == 2:
		m.Tab[i%2] = !m.Tab[i%2]
	case choice == 3:
		slices.Reverse(m.Nodes[i:])
	case choice == 4 || i == len(m.Nodes):
		m.Nodes = slices.Insert(m.Nodes, i, randomMirrorNode(random))
	case choice == 5:
		m.Nodes[i].Selected = !m.Nodes[i].Selected
	case choice < 8:
		m.Nodes = slices.Delete(m.Nodes, i, i+1)
	}
	return m
}

func TestMirrorUpdatesDescribeExactlyTheChangedNodes(t *testing.T) {
	random := rand.New(rand.NewSource(1))
	var encoder mirrorEncoder
	var page mirrorPage
	var m Mirror
	for step := range 1000 {
		m = changeMirror(m, random)
		want := m
		want.Nodes = withoutRepeats(m.Nodes)
		var changed []string
		for _, n := range want.Nodes {
			if !slices.Contains(page.Nodes, n) {
				changed = append(changed, n.ID)
			}
		}

		page.apply(t, encoder.encode(m))
		expect.DeepEqual(t, fmt.Sprintf("step %d: the page's mirror", step), page.Mirror, want)
		expect.DeepEqual(t, fmt.Sprintf("step %d: the nodes given in full", step), page.described, changed)
		expect.Equal(t, fmt.Sprintf("step %d: the update for the same mirror again", step), encoder.encode(m), "")
		if t.Failed() {
			return
		}
	}
}

func TestEachMirrorUpdateOfAPlayingRunIsComplete(t *testing.T) {
	r := open(t, draw.Point{X: 1366, Y: 657}).lead()
	var page mirrorPage
	page.apply(t, r.MirrorUpdate(1))
	for _, step := range []struct {
		name string
		act  func()
	}{
		{"playing", func() { r.Activate("button/play") }},
		{"a write", func() { r.mustDo("append c1 x 1") }},
		{"Tab", func() { r.key("Tab") }},
		{"a crash", func() { r.Activate("button/crash") }},
		{"opening a card", func() { r.Activate("server/2") }},
		{"closing the card", func() { r.key("Escape") }},
		{"opening the library", func() { r.Activate("button/library") }},
		{"closing the library", func() { r.key("Escape") }},
	} {
		step.act()
		r.tick(1)
		update := r.MirrorUpdate(1)
		page.apply(t, update)

		var want Mirror
		r.must(json.Unmarshal([]byte(r.Mirror(1)), &want))
		expect.Equal(t, "after "+step.name+": there is an update", update != "", true)
		expect.DeepEqual(t, "after "+step.name+": the page's mirror", page.Mirror, want)
	}
}

func TestTheMirrorOnlyWaitsWhileTheRunJustPlays(t *testing.T) {
	for _, c := range []struct {
		name string
		act  func(*rig)
		want bool
	}{
		{"a tick of the run", func(*rig) {}, true},
		{"an announcement", func(r *rig) { r.Say("Copied", false) }, false},
		{"a new focus", func(r *rig) { r.setFocus("button/play") }, false},
		{"a pause", func(r *rig) { r.player.Playing = false }, false},
	} {
		r := open(t, draw.Point{X: 1366, Y: 657}).lead()
		r.Activate("button/play")
		r.tick(1)
		r.MirrorUpdate(1)

		c.act(r)
		r.tick(1)
		expect.Equal(t, "after "+c.name+": the mirror can wait", r.MirrorCanWait(), c.want)
	}
}
