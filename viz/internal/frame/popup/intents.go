package popup

import "raftarium/viz/internal/widget"

// Choose closes the menu, and applies the intent of an entry.
type Choose struct{ Intent widget.Intent }
