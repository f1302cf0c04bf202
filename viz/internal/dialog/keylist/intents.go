package keylist

import "raftarium/viz/internal/widget"

// Perform closes the dialog, and performs a command.
type Perform struct{ Command *widget.CommandInfo }
