// Package spelling rewrites a line of a scenario into the standard form, which is the only spelling that the
// parser of package script accepts: "latency: 8 - 16 ms" becomes "latency 8ms..16ms".
//
// It rewrites only what has one possible meaning. It returns a mistake only for input with two meanings, such
// as the number 1,500. All other mistakes stay in the output, so that the parser reports them.
//
// The code sees a line in two ways. A []char has the characters exactly as they were typed. A []piece has the
// words, numbers and signs of the line in lower case, with each typographic quote replaced by a straight one.
// Pieces suit the keywords, but a key, a value or a sentence must be copied from the characters.
//
// A [Rewriter] reads the time and the verb. The verb's [Style] then selects a writer for the arguments:
//
//	wordWriter   names, amounts and ranges       s1, s2 and s3
//	textWriter   keys, values and sentences      c1 Name "Ann Lee"
//	factWriter   facts                           Server 1 log [1, 2]
//
// All three have no state of their own, and only append to the [Form].
package spelling
