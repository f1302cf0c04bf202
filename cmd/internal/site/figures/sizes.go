package figures

// The sizes of a figure, in CSS pixels. The manual shows it at these widths, so that its text is not scaled down.
const (
	wideFigure   = 740
	narrowFigure = 356
	wideMargin   = 10
	narrowMargin = 3
	wideRows     = wideFigure - 2*wideMargin
	narrowRows   = narrowFigure - 3*narrowMargin

	halfCluster  = 350 // the width of the cluster beside another part
	smallCluster = 310 // the same for up to three servers
	loneCluster  = 560 // the width that the cluster uses if it has no clients, and is the only part
	widestTable  = 560 // of the service, whose columns would otherwise be far apart
)

// extent is a height that depends on the number of servers.
type extent struct{ base, perServer int }

func (h extent) of(servers int) int { return h.base + h.perServer*servers }
