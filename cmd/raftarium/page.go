//go:build js && viz

// Command raftarium, in this build, is the page that `raftarium web` serves.
package main

import "raftarium/cmd/raftarium/command"

func main() { command.Main(command.Program{Code: ourCode()}) }
