// Package panel has only tests of the packages in its folder, each of which draws one area of the window.
// They share one test program, because linking takes longer than these tests.
package panel
