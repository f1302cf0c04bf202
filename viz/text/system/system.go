// Package system lets the fonts of the browser or the operating system set the lines that the
// embedded fonts cannot, such as Arabic or Chinese. A program imports it for this effect. It reads no
// font before the first such line.
package system

import "raftarium/viz/internal/face"

func init() { face.Use(new(fonts)) }
