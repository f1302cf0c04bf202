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

	"raftarium/cmd/internal/article"
	"raftarium/viz/draw"
	"raftarium/viz/picture"
	"raftarium/viz/ui"
)

// maxFilmSize limits the compressed size of a teacher's film, in bytes. Larger films are trimmed from the start.
// Storyboards have no such limit.
const maxFilmSize = 190_000

// reel holds a film's rendered frames. Most SVG elements don't change between frames, so each is stored only once.
type reel struct {
	elements article.Interner[string]
	colours  article.Interner[[2]draw.Color] // pairs of light and dark colours
	frames   []reelFrame
	beats    []int // indexes of the frames where a storyboard pauses
	err      error // set if a frame couldn't be drawn
}

type reelFrame struct {
	elements []int
	caption  string
	length   time.Duration
}

// add appends frame, or extends the previous frame if they look the same.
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

// draw renders a frame and returns its element indexes. Colours are replaced with indexes into r.colours, so that one
// film serves both themes.
func (r *reel) draw(f *figure, contents frame, narrow bool) (elements []int) {
	light := f.render(contents, ui.Light, narrow)
	dark := f.render(contents, ui.Dark, narrow)
	if len(light.List.Cmds) != len(dark.List.Cmds) {
		r.err = errors.New("a frame has other shapes in the dark theme than in the light one")
		return nil
	}
	for i := range light.List.Cmds {
		c, other := &light.List.Cmds[i], &dark.List.Cmds[i]
		c.Fill = r.internColours(c.Fill, other.Fill)
		c.Stroke = r.internColours(c.Stroke, other.Stroke)
	}
	light.Background = r.internColours(light.Background, dark.Background)

	for _, element := range svgElements(light) {
		elements = append(elements, r.elements.Intern(element))
	}
	return elements
}

// internColours returns the index of a colour pair, encoded as a colour with light's alpha.
func (r *reel) internColours(light, dark draw.Color) draw.Color {
	const alpha = 0xff
	number := r.colours.Intern([2]draw.Color{light &^ alpha, dark &^ alpha})
	return draw.Color(number)<<8 | light&alpha
}

// svgElements returns p's SVG elements. Like [picture.Picture.Inline], it drops the clip rectangles.
func svgElements(p *picture.Picture) []string {
	p.List.Cmds = slices.DeleteFunc(p.List.Cmds, func(c draw.Cmd) bool { return c.Op == draw.OpClip })
	var svg strings.Builder
	_ = p.WriteSVG(&svg) // writing to a Builder can't fail

	// There is one element per line, between the opening and closing svg tags.
	lines := strings.Split(strings.TrimSpace(svg.String()), "\n")
	for i, line := range lines {
		lines[i] = strings.Clone(line) // don't keep the whole frame's text alive
	}
	return lines[1 : len(lines)-1]
}

// filmData is the argument that a film's script passes to raftariumFilm.
type filmData struct {
	Elements []string    `json:"elements"`
	Light    []string    `json:"light"` // the palette
	Dark     []string    `json:"dark"`
	Captions []string    `json:"captions"`
	Frames   []frameData `json:"frames"`
	Beats    []int       `json:"beats,omitempty"` // frame indexes; the beats' captions are in the page
}

type frameData struct {
	Milliseconds int64 `json:"ms"`
	Caption      int   `json:"caption"`
	// Runs encodes the frame's elements as (start, length) ranges of Elements.
	Runs []int `json:"runs"`
}

// script encodes the frames as JavaScript, because a page opened from disk can't load other data.
func (r *reel) script() ([]byte, error) {
	if r.err != nil {
		return nil, r.err
	}
	data := filmData{Beats: r.beats}
	var used article.Interner[int]
	var captions article.Interner[string]
	for _, frame := range r.frames {
		var runs []int
		for _, element := range frame.elements {
			number := used.Intern(element)
			if n := len(runs); n > 0 && runs[n-2]+runs[n-1] == number {
				runs[n-1]++
			} else {
				runs = append(runs, number, 1)
			}
		}
		data.Frames = append(data.Frames, frameData{frame.length.Milliseconds(), captions.Intern(frame.caption), runs})
	}

	data.Captions = captions.Values
	for _, element := range used.Values {
		data.Elements = append(data.Elements, r.elements.Values[element])
	}
	for _, pair := range r.colours.Values {
		data.Light = append(data.Light, fmt.Sprintf("#%06x", pair[0]>>8))
		data.Dark = append(data.Dark, fmt.Sprintf("#%06x", pair[1]>>8))
	}

	script := bytes.NewBufferString("raftariumFilm(")
	encoder := json.NewEncoder(script)
	encoder.SetEscapeHTML(false) // the script isn't inlined in HTML
	err := encoder.Encode(data)
	script.WriteString(");\n")
	return script.Bytes(), err
}

// compressesTo reports whether data fits in size bytes, even at gzip's fastest level.
func compressesTo(data []byte, size int) bool {
	if len(data) <= size {
		return true
	}
	var compressed bytes.Buffer
	w, _ := gzip.NewWriterLevel(&compressed, gzip.BestSpeed) // the level is valid
	_, _ = w.Write(data)                                     // writing to a Buffer can't fail
	_ = w.Close()
	return compressed.Len() <= size
}
