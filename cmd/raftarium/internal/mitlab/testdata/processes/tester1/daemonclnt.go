// This file marks a tester that starts processes. `raftarium lab` replaces it.

package tester
