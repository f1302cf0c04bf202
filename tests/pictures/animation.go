package main

import (
	"bytes"
	_ "embed"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/gif"
	"os"
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
	"raftarium/viz/app/shell"
	"raftarium/viz/draw"
	"raftarium/viz/picture"
)

const (
	animation      = "exactly-once"
	animationBytes = 2_000_000 // limit of the file
	mostFrames     = 300
	frameTicks     = 4 // ticks of the program between two frames
	// Durations of a frame and of a stop, in hundredths of a second.
	frameDelay, stopDelay = 5, 260
)

//go:embed exactly-once.txt
var animationScenario string

// host is a platform that stores nothing.
type host struct{}

func (host) Load(string) string                  { return "" }
func (host) Store(string, string)                {}
func (host) Save(string, string) (string, error) { return "", errors.ErrUnsupported }
func (host) Dark() bool                          { return true }
func (host) ReducedMotion() bool                 { return false }

// animate plays the stops of the scenario in the program, and writes them as a GIF image. From the
// third stop on, it shows the view of the service.
func animate(path string) error {
	sc, err := script.Parse(strings.NewReader(animationScenario), animation)
	if err != nil {
		return err
	}
	library := []scenarios.Scenario{scenarios.New(animation, animationScenario)} // its files pause at their stops
	s, err := shell.New(shell.Options{Code: builtin.Code(), Host: host{}, Scenario: sc, Text: animationScenario, Library: library})
	if err != nil {
		return err
	}
	var frames []*image.RGBA
	var delays []int
	size := draw.Point{X: 1200, Y: 680}
	capture := func(delay int) {
		for range frameTicks {
			s.Update(shell.Tick{Size: size})
		}
		s.Layout()
		p := picture.Picture{List: *s.List(), Width: size.X, Height: size.Y, Background: s.Theme().Background}
		frames, delays = append(frames, p.Image(1)), append(delays, delay)
	}
	playToStop := func() {
		for capture(frameDelay); s.State().Playing && len(frames) < mostFrames; {
			capture(frameDelay)
		}
		capture(stopDelay)
	}
	playToStop()
	frames, delays = frames[len(frames)-1:], delays[len(delays)-1:] // without the election
	for _, button := range []string{"stops/next", "stops/next", "tab/keys", "stops/next"} {
		if !s.Press(button, false) {
			return fmt.Errorf("%s cannot be pressed", button)
		}
		playToStop()
	}
	if capture(stopDelay); len(frames) >= mostFrames {
		return errors.New("the animation does not reach its last stop")
	}
	var file bytes.Buffer
	if err := gif.EncodeAll(&file, &gif.GIF{Image: differences(frames), Delay: delays}); err != nil {
		return err
	}
	if file.Len() > animationBytes {
		return fmt.Errorf("%s has %d bytes; the limit is %d", path, file.Len(), animationBytes)
	}
	fmt.Printf("%s.gif %d kB\n", animation, (file.Len()+999)/1000)
	return os.WriteFile(path, file.Bytes(), 0o644)
}

// differences returns the frames with one palette. Pixels that do not change are transparent.
func differences(frames []*image.RGBA) (out []*image.Paletted) {
	changes := func(i int, visit func(pixel int, c color.RGBA)) {
		for p, now := 0, frames[i].Pix; p < len(now); p += 4 {
			if i == 0 || !bytes.Equal(now[p:p+4], frames[i-1].Pix[p:p+4]) {
				visit(p/4, color.RGBA{now[p], now[p+1], now[p+2], 255})
			}
		}
	}
	counts := map[color.RGBA]int{}
	for i := range frames {
		changes(i, func(_ int, c color.RGBA) { counts[c]++ })
	}
	opaque := palette(counts)
	opaque = opaque[:min(len(opaque), colours-1)]
	nearest := map[color.RGBA]uint8{}
	for c := range counts {
		nearest[c] = uint8(1 + opaque.Index(c))
	}
	for i := range frames {
		out = append(out, image.NewPaletted(frames[i].Rect, append(color.Palette{color.RGBA{}}, opaque...)))
		changes(i, func(pixel int, c color.RGBA) { out[i].Pix[pixel] = nearest[c] })
	}
	return out
}
