package app

// growStack makes the calling goroutine's stack large enough for a frame. Call it with 0.
//
// In a browser, Ebitengine runs each frame on a new goroutine. Its small stack would be copied several times deep
// inside the layout, which takes 2% of the frame, whereas one copy near the top costs almost nothing.
//
//go:noinline
func growStack(i int) byte {
	if i == 0 { // the stack has grown on entry, so don't spend time on clearing the array
		return 0
	}
	var room [48 << 10]byte
	room[i] = 1
	return room[i/2]
}
