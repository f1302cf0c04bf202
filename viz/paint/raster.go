package paint

import (
	"image"

	"github.com/hajimehoshi/ebiten/v2"
)

// rasterizer draws triangles in software, the same way that the GPU would.
type rasterizer struct {
	img     image.Alpha
	opacity []float32 // the pixels of img before rounding
}

// render returns m's alpha channel within bounds. The image is valid until the next call.
func (z *rasterizer) render(m *mesh, bounds image.Rectangle) *image.Alpha {
	z.img = image.Alpha{Pix: z.img.Pix[:0], Stride: bounds.Dx(), Rect: bounds}
	z.opacity = append(z.opacity[:0], make([]float32, bounds.Dx()*bounds.Dy())...)
	for k := 0; k < len(m.indices); k += 3 {
		z.addTriangle(&m.vertices[m.indices[k]], &m.vertices[m.indices[k+1]], &m.vertices[m.indices[k+2]])
	}
	for _, v := range z.opacity {
		z.img.Pix = append(z.img.Pix, byte(min(v, 1)*255+0.5))
	}
	return &z.img
}

func (z *rasterizer) addTriangle(p, q, r *ebiten.Vertex) {
	left, top := float32(z.img.Rect.Min.X), float32(z.img.Rect.Min.Y)
	w, h := z.img.Rect.Dx(), z.img.Rect.Dy()

	// Sample slightly off the pixel centres so that no sample lands on an edge shared by two triangles. Using different
	// x and y offsets avoids the diagonals too.
	const sampleOffset = 0.5 + 1.0/1031
	px, py := p.DstX-left-sampleOffset, p.DstY-top-sampleOffset-1.0/4099
	qx, qy := q.DstX-left-sampleOffset, q.DstY-top-sampleOffset-1.0/4099
	rx, ry := r.DstX-left-sampleOffset, r.DstY-top-sampleOffset-1.0/4099
	area := (qx-px)*(ry-py) - (rx-px)*(qy-py)
	if area == 0 {
		return
	}

	x0, x1 := max(int(min(px, qx, rx)), 0), min(int(max(px, qx, rx))+1, w-1)
	y0, y1 := max(int(min(py, qy, ry)), 0), min(int(max(py, qy, ry))+1, h-1)
	for y := y0; y <= y1; y++ {
		for x := x0; x <= x1; x++ {
			fx, fy := float32(x), float32(y)
			// u, v and t are barycentric weights for p, q and r. At least one is negative outside the triangle.
			u := ((qx-fx)*(ry-fy) - (rx-fx)*(qy-fy)) / area
			v := ((rx-fx)*(py-fy) - (px-fx)*(ry-fy)) / area
			if t := 1 - u - v; u >= 0 && v >= 0 && t >= 0 {
				alpha := u*p.ColorA + v*q.ColorA + t*r.ColorA
				m := &z.opacity[y*w+x]
				*m = alpha + *m*(1-alpha) // blend over the earlier triangles
			}
		}
	}
}
