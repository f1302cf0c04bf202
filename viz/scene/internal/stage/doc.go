// Package stage draws the cluster view: servers on a ring or on islands, clients, messages and cut links.
//
// # Drawing a frame
//
// [Draw] computes a [Geometry], which holds the positions of all servers and clients, and then paints it:
//   - First, the arranger fills the Geometry with resting positions. It splits the network into sides (sides.go), gives
//     each a rectangle (division.go, region.go), and lays out its contents (formation.go, rows.go, cardgrid.go).
//   - Next, the caller's [Glide] offsets anything that is still moving into position or being dragged. A drag may also
//     preview a partition (drag.go).
//   - Finally, drawLayers runs the painters from back to front. They read the Geometry, the view and [In], but don't
//     modify them. Each painter lives for one frame and can only reach what's in its fields.
//
// Only the Glide carries state between frames. [Memory] just saves work and allocations.
//
// # Where to look
//
//	servers       disc.go, tags.go; screen reader text is in servertext.go
//	clients       cardpainter.go, clientstate.go, clientheading.go
//	partitions    islandpainter.go, enclosurepainter.go, heading.go, majority.go
//	cut links     linkpainter.go
//	messages      traffic.go, which points to the other files
//	lessons       in.go for the rules, cue.go for the button
//	gestures      Geometry's exported methods for hit testing, gestures.go and liftedpainter.go for drawing
//
// # Terminology
//
//   - The stage is the area in which the cluster view is drawn.
//   - A server is drawn as a disc, and a client as a card.
//   - A side is a set of servers that a partition separates from the rest. An unpartitioned network has one side.
//   - A server or client is lifted while the user drags it, and until it has glided home after the drop.
//   - A region is a rectangle that holds servers. Usually a single region holds them all, on a ring.
//   - An island is one side's region during a partition. A shared client is one that isn't on any island.
//   - An enclosure is a dashed line around a side, used instead of islands when the servers mustn't move.
//   - A formation is the arrangement of servers within a region, and a slot is one position in it.
//   - A tag is a remark on a disc's rim, such as "2 votes". A label is text that travels with a message.
//   - A token is a small circle carried by a message, showing the letter that a client's Append adds to a value. Append
//     always means that key-value operation, never AppendEntries.
//   - A node is an element of the accessibility tree, which serves the pointer and screen readers. It isn't a server.
//   - The subject is the server or operation that the caption is about.
//   - A figure is an illustration in the book or manual. Figures and info cards can mark the things they refer to.
//   - A close-up is the enlarged view used by lessons that hide the logs or the tools.
//   - An unscaled length must go through Pt, which applies the text scale. A share is a fraction of another length.
package stage
