package popup

import "raftarium/viz/internal/widget"

// Choose closes the menu and applies the chosen item's intent.
type Choose struct{ Intent widget.Intent }
