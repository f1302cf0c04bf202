// Package stage draws the cluster: servers on a ring or on islands, clients, messages and cut links.
//
// # A frame
//
// [Draw] computes a [Geometry], the places of all servers and clients, and then paints it:
//
//  1. The arranger fills the Geometry with the resting places. It divides the network into sides (sides.go), gives
//     them their rectangles (division.go, region.go), and fills those (formation.go, rows.go, cardgrid.go).
//  2. The caller's [Glide] shifts the things that are on their way to these places, or that the user drags. A drag
//     may also preview a partition (drag.go).
//  3. drawLayers calls the painters from back to front. They read the Geometry, the view and [In], and change none of
//     them. Each painter lives for one frame, and its fields are all that it can reach.
//
// Only the Glide carries state from one frame to the next. [Memory] merely saves work and allocations.
//
// # Where to find a thing
//
//	a server       disc.go, tags.go; its text for a screen reader is in serverwords.go
//	a client       cardpainter.go, clientstate.go, clientheading.go
//	a partition    islandpainter.go, enclosurepainter.go, heading.go, majority.go
//	a cut link     linkpainter.go
//	a message      traffic.go, which names the other files
//	a lesson       in.go has its rules, and cue.go its button
//	a gesture      the exported methods of Geometry find its target, and gestures.go draws it
//
// # Terms
//
//   - A disc is the circle of a server, and a card is the box of a client.
//   - A side is a set of servers that a partition separates from the others. A whole network has one side.
//   - A region is a rectangle in which servers stand. Usually one region has all servers, on a ring.
//   - An island is the region of one side, during a partition. A shared client is one that stands on no island.
//   - An enclosure is a dashed line around a side. It replaces the islands where the servers must keep their places.
//   - A formation is the pattern in which the servers of a region stand, and a slot is a position in it.
//   - A tag is a remark on the rim of a disc, such as "2 votes". A label is a text that travels with a message.
//   - A token is a small circle that travels in a message. It has the letter that a client's Append adds to a value.
//     An Append is always that operation of the key-value service, and never an AppendEntries.
//   - A node is an entry in the tree of controls, for the pointer and for a screen reader. It is not a server.
//   - The subject is the server or the operation that the caption is about.
//   - A figure is a picture in the book or the manual. A figure or an info card can mark the things that it is about.
//   - A close-up is the larger picture of a lesson that hides the logs or the tools.
//   - A length "at scale 1" must be multiplied by the scale of the text, which the method Pt does. A share is a
//     fraction of another length.
package stage
