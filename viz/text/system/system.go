// Package system falls back on the browser's or operating system's fonts for text that the embedded fonts can't draw,
// such as Arabic or Chinese. Import it for its side effect. Fonts aren't loaded until first needed.
package system

import "raftarium/viz/internal/face"

func init() { face.Use(new(fonts)) }
