// Package player has only the tests of the small packages in its folder, which decide what happens next
// and draw nothing. They share one test program, because linking takes longer than these tests.
package player
