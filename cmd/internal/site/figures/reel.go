package figures

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/viz/draw"
	"raftarium/viz/picture"
	"raftarium/viz/ui"
)

// maxFilmSize is the limit of a film after compression, in bytes. A larger film loses its beginning.
const maxFilmSize = 190_000

// reel has the drawn frames of a film. Most SVG elements stay the same from one frame to the next, so it keeps
// each of them once.
type reel struct {
	elements numbering[string]
	colours  numbering[[2]draw.Color] // in the light and in the dark theme
	frames   []reelFrame
	beats    []int // the frames at which a storyboard holds
	err      error // the reason why a frame could not be drawn
}

type reelFrame struct {
	elements []int
	caption  string
	length   time.Duration
}

// numbering gives each distinct value a number, from 0.
type numbering[T comparable] struct {
	values  []T
	numbers map[T]int
}

func (n *numbering[T]) number(value T) int {
	number, known := n.numbers[value]
	if !known {
		if n.numbers == nil {
			n.numbers = map[T]int{}
		}
		number = len(n.values)
		n.numbers[value] = number
		n.values = append(n.values, value)
	}
	return number
}

// add adds a frame, or lengthens the last one if they look the same.
func (r *reel) add(frame reelFrame) {
	if n := len(r.frames); n > 0 {
		last := &r.frames[n-1]
		if last.caption == frame.caption && slices.Equal(last.elements, frame.elements) {
			last.length += frame.length
			return
		}
	}
	r.frames = append(r.frames, frame)
}

// draw returns the numbers of the elements of a frame. In place of its colour, an element has the number of a
// pair of colours, so that one film serves both themes.
func (r *reel) draw(f *figure, contents frame, narrow bool) (elements []int) {
	light := f.picture(contents, ui.Light, narrow)
	dark := f.picture(contents, ui.Dark, narrow)
	if len(light.List.Cmds) != len(dark.List.Cmds) {
		r.err = errors.New("a frame has other shapes in the dark theme than in the light one")
		return nil
	}
	for i := range light.List.Cmds {
		c, other := &light.List.Cmds[i], &dark.List.Cmds[i]
		c.Fill = r.pair(c.Fill, other.Fill)
		c.Stroke = r.pair(c.Stroke, other.Stroke)
	}
	light.Background = r.pair(light.Background, dark.Background)

	for _, element := range elementsOf(light) {
		elements = append(elements, r.elements.number(element))
	}
	return elements
}

// pair returns the number of a pair of colours, as a colour with the opacity of the first.
func (r *reel) pair(light, dark draw.Color) draw.Color {
	const alpha = 0xff
	number := r.colours.number([2]draw.Color{light &^ alpha, dark &^ alpha})
	return draw.Color(number)<<8 | light&alpha
}

// elementsOf returns the SVG elements of a picture. Like [picture.Picture.Inline], it omits the clip rectangles.
func elementsOf(p *picture.Picture) []string {
	p.List.Cmds = slices.DeleteFunc(p.List.Cmds, func(c draw.Cmd) bool { return c.Op == draw.OpClip })
	var svg strings.Builder
	_ = p.WriteSVG(&svg) // a write to a builder never fails

	// Each element has a line, between the two tags of the svg element.
	lines := strings.Split(strings.TrimSpace(svg.String()), "\n")
	for i, line := range lines {
		lines[i] = strings.Clone(line) // the reel must not keep the whole text of each frame
	}
	return lines[1 : len(lines)-1]
}

// filmData is the argument of the call in a film's script.
type filmData struct {
	Elements []string    `json:"elements"`
	Light    []string    `json:"light"` // the colours by their numbers
	Dark     []string    `json:"dark"`
	Captions []string    `json:"captions"`
	Frames   []frameData `json:"frames"`
	Beats    []int       `json:"beats,omitempty"` // the numbers of their frames. The page has their sentences.
}

type frameData struct {
	Milliseconds int64 `json:"ms"`
	Caption      int   `json:"caption"`
	// Runs has the elements as pairs: the number of an element, and the count of those that follow it in Elements.
	Runs []int `json:"runs"`
}

// script returns the frames as a script, because a page from a file may load no other kind of data.
func (r *reel) script() ([]byte, error) {
	if r.err != nil {
		return nil, r.err
	}
	data := filmData{Beats: r.beats}
	var used numbering[int]
	var captions numbering[string]
	for _, frame := range r.frames {
		var runs []int
		for _, element := range frame.elements {
			number := used.number(element)
			if n := len(runs); n > 0 && runs[n-2]+runs[n-1] == number {
				runs[n-1]++
			} else {
				runs = append(runs, number, 1)
			}
		}
		data.Frames = append(data.Frames, frameData{frame.length.Milliseconds(), captions.number(frame.caption), runs})
	}

	data.Captions = captions.values
	for _, element := range used.values {
		data.Elements = append(data.Elements, r.elements.values[element])
	}
	for _, pair := range r.colours.values {
		data.Light = append(data.Light, fmt.Sprintf("#%06x", pair[0]>>8))
		data.Dark = append(data.Dark, fmt.Sprintf("#%06x", pair[1]>>8))
	}

	script := bytes.NewBufferString("raftariumFilm(")
	encoder := json.NewEncoder(script)
	encoder.SetEscapeHTML(false) // the script is a file of its own
	err := encoder.Encode(data)
	script.WriteString(");\n")
	return script.Bytes(), err
}

// compressesTo reports whether even the fastest level of gzip brings data down to a size.
func compressesTo(data []byte, size int) bool {
	if len(data) <= size {
		return true
	}
	var compressed bytes.Buffer
	w, _ := gzip.NewWriterLevel(&compressed, gzip.BestSpeed) // the level is valid
	_, _ = w.Write(data)                                     // a write to a buffer never fails
	_ = w.Close()
	return compressed.Len() <= size
}
