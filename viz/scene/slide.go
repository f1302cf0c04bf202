package scene

import "raftarium/viz/draw"

// slide is a stage with logs and large text.
type slide struct{ stage }

// SlideText returns the smallest font size of a slide in a window of w by h points. It is 20 at
// 1280 by 720.
func SlideText(w, h float32) float32 {
	size := min(w/64, h/36)
	if h > w {
		size = min(w/27, h/52)
	}
	return max(float32(int(size)), 12)
}

// sizeSlide is the smallest font size of a slide, at the scale that Slide sets.
const sizeSlide = 8

// em returns a multiple of the smallest font size of a slide, in points.
func (cv *canvas) em(x float32) float32 { return cv.pt(sizeSlide) * x }

// Slide draws the cluster and the logs for a lecture hall, on the theme's background. No text is
// smaller than size: a slide omits details instead. The Geometry is valid until the next call of
// Slide or Stage.
func (f *Frame) Slide(area draw.Rect, size float32) *Geometry {
	own := *f
	own.Scratch, own.Options.Type = f.memory(), size/sizeNote
	cluster, logs := own.Options.Split(area, len(f.View.Servers))
	g := own.Stage(cluster)
	sl := f.slide()
	sl.Options.Type = size / sizeSlide
	sl.slideLogs(logs, true)
	return g
}

// quoted returns a prefix and, in quotes, the longest end of a value with which it fits into w.
func (sl *slide) quoted(prefix string, value []byte, w float32) string {
	room := w - sl.width(prefix, draw.Sans, sizeSlide) - sl.width(`""`, draw.Sans, sizeSlide)
	end := sl.valueTail(value, room*sizeNote/sizeSlide) // it measures at sizeNote
	return sl.texts.begin().str(prefix).str(`"`).str(end).str(`"`).end()
}
