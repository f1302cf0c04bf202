package draw

// pen draws the strokes of an icon. Its coordinates run from -1 to 1 across the icon's square.
type pen struct {
	list   *List
	center Point
	radius float32
	color  Color
}

func (p pen) at(x, y float32) Point { return Point{p.center.X + x*p.radius, p.center.Y + y*p.radius} }

func (p pen) width() float32 { return max(p.radius/5, 1.25) }

// line strokes a line through pairs of x and y.
func (p pen) line(xy ...float32) {
	points := make([]Point, 0, 8)
	for i := 0; i < len(xy); i += 2 {
		points = append(points, p.at(xy[i], xy[i+1]))
	}
	p.list.RoundLine(p.color, p.width(), points...)
}

func (p pen) dot(x, y, r float32) { p.list.Circle(p.at(x, y), r*p.radius, p.color, 0, 0) }

// arrow strokes a horizontal arrow with an open head at to.
func (p pen) arrow(from, to, y, head float32) {
	if to < from {
		head = -head
	}
	p.line(from, y, to, y)
	p.line(to-head, y-head, to, y, to-head, y+head)
}

// icon draws the icons that consist of strokes and dots.
func (p pen) icon(i Icon) {
	switch i {
	case IconLink:
		for _, k := range [2]float32{1, -1} {
			p.line(-0.08*k, -0.48*k, 0.2*k, -0.76*k, 0.48*k, -0.86*k, 0.76*k, -0.76*k, 0.86*k, -0.48*k, 0.76*k, -0.2*k, 0.48*k, 0.08*k)
		}
		p.line(-0.3, 0.3, 0.3, -0.3)
	case IconPower:
		p.list.RoundArc(p.at(0, 0.1), p.radius*0.72, 0.11, 0.89, p.color, p.width())
		p.line(0, -0.85, 0, 0)
	case IconClock:
		p.list.Circle(p.at(0, 0.14), p.radius*0.72, 0, p.color, p.width())
		p.line(0, -0.22, 0, 0.16, 0.3, 0.32)
		p.line(-0.25, -0.9, 0.25, -0.9)
	case IconHeal:
		p.arrow(0, 0.9, 0, 0.38)
		p.arrow(0, -0.9, 0, 0.38)
	case IconDrop:
		p.line(-0.9, 0, -0.2, 0)
		Cross(p.list, p.at(0.48, 0), p.radius*0.38, p.width(), p.color)
	case IconSend:
		p.arrow(-0.8, 0.8, 0, 0.45)
	case IconSendAll:
		for _, y := range [3]float32{-0.64, 0, 0.64} {
			p.arrow(-0.8, 0.8, y, 0.24)
		}
	case IconRead:
		p.arrow(0.8, -0.8, 0, 0.45)
	case IconSliders:
		for _, k := range [2]float32{0.42, -0.42} {
			p.line(-0.85, k, 0.85, k)
			p.dot(-k*0.8, k, 0.3)
		}
	case IconSave:
		p.line(0, -0.8, 0, 0.35)
		p.line(-0.42, -0.07, 0, 0.35, 0.42, -0.07)
		p.line(-0.75, 0.8, 0.75, 0.8)
	case IconMore:
		for _, x := range [3]float32{-0.68, 0, 0.68} {
			p.dot(x, 0, 0.2)
		}
	case IconScreen:
		p.line(-0.9, -0.75, 0.9, -0.75, 0.9, 0.4, -0.9, 0.4, -0.9, -0.75)
		p.line(0, 0.4, 0, 0.85)
		p.line(-0.45, 0.85, 0.45, 0.85)
	case IconBranch:
		p.line(-0.9, -0.45, 0.65, -0.45)
		p.line(-0.55, -0.45, 0.05, 0.5, 0.65, 0.5)
		p.dot(0.68, -0.45, 0.27)
		p.dot(0.68, 0.5, 0.27)
	}
}
