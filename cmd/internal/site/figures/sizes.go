package figures

// Figure sizes, in CSS pixels. They match the widths in the manual, so that text isn't scaled down.
const (
	wideFigure   = 740
	narrowFigure = 356
	wideMargin   = 10
	narrowMargin = 3
	wideRows     = wideFigure - 2*wideMargin
	narrowRows   = narrowFigure - 3*narrowMargin

	halfCluster  = 350 // width of the cluster view beside another part
	smallCluster = 310 // the same for up to three servers
	loneCluster  = 560 // width of the cluster view on its own, without clients
	widestTable  = 560 // keeps the service table's columns from spreading too far apart
)

// extent is a height that depends on the number of servers.
type extent struct{ base, perServer int }

func (h extent) of(servers int) int { return h.base + h.perServer*servers }
