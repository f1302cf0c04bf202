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

// isLow reports whether the parts of the picture are lower than usual. Parts below each other must fit on the
// screen together with the controls.
func (f *figure) isLow(narrow bool) bool {
	shown := 0
	for _, shows := range []bool{f.view.Cluster, f.view.Logs, f.view.Service, f.view.Time} {
		if shows {
			shown++
		}
	}
	sideBySide := f.view.Cluster && !narrow
	return shown > 1 && !sideBySide
}

// extent is a height that depends on the number of servers.
type extent struct{ base, perServer int }

func (h extent) of(servers int) int { return h.base + h.perServer*servers }

func (f *figure) clusterWidth() float32 {
	if len(f.room.places) <= 3 {
		return smallCluster
	}
	return halfCluster
}

func (f *figure) clusterHeight(low bool) float32 {
	const pairHeight = 200  // two servers stand beside each other
	const mostInLowRing = 5 // further servers do not make it higher
	places := len(f.room.places)
	switch {
	case places <= 2:
		return pairHeight
	case low:
		return float32(extent{base: 135, perServer: 25}.of(min(places, mostInLowRing)))
	}
	return float32(extent{base: 280, perServer: 12}.of(places))
}

// roomBelowClients returns the height that the cluster needs for the messages of clients that stand above it.
func (f *figure) roomBelowClients(narrow bool) float32 {
	const height = 28
	isAlone := !f.view.Logs && !f.view.Service && !f.view.Time
	if f.room.hasClients && (narrow || !isAlone) {
		return height
	}
	return 0
}

// logsHeight returns the height of the visualizer's logs. Their rows become lower with each server, down to a limit:
// three servers usually get 57 pixels each, and seven get 40.
func (f *figure) logsHeight(narrow bool) float32 {
	const leastRow, leastLowRow = 40, 27
	const copiesLine = 18   // for the count of an entry's copies
	const progressLine = 10 // for the marks of matchIndex and nextIndex
	servers := len(f.room.servers)

	// The base has the heading and the legend.
	table := extent{base: 78, perServer: max(72-5*servers, leastRow)}
	if f.isLow(narrow) {
		table = extent{base: 48, perServer: max(52-5*servers, leastLowRow)}
	} else if f.options.Subject.Voters > 0 {
		table.base += copiesLine
	}
	if f.options.Progress {
		table.perServer += progressLine
	}
	return float32(table.of(servers))
}

// serviceHeight returns the height of the service's table. It is too low for the logs, which Frame.Service would otherwise add.
func (f *figure) serviceHeight(narrow bool, clients int) float32 {
	table := extent{base: 90, perServer: 36}
	lowTable := extent{base: 90, perServer: 26}
	sessions := extent{base: 40, perServer: 22}
	servers := len(f.room.servers)

	besideCluster := f.view.Cluster && !f.view.Logs
	sessionsBelow := (narrow || besideCluster) && clients > 1
	switch {
	case sessionsBelow:
		return float32(table.of(servers) + sessions.of(servers))
	case f.isLow(narrow):
		return float32(lowTable.of(servers))
	}
	return float32(table.of(servers))
}
