// Package spelling normalizes a scenario line into the standard form, the only spelling that package script's parser
// accepts. For example, "latency: 8 - 16 ms" becomes "latency 8ms..16ms".
//
// It only rewrites unambiguous input, and only returns errors for ambiguous input, such as the number 1,500. Other
// mistakes are passed through for the parser to report.
//
// A line has two representations. A []char holds the characters exactly as typed. A []token holds its words, numbers
// and symbols, lowercased and with typographic quotes straightened. Tokens are convenient for keywords, but user text
// (keys, values and quoted sentences) must be copied from the characters.
//
// Start reading at [Rewriter], which handles the time and the verb. The verb's [Style] then selects a writer for the
// arguments:
//
//	wordWriter   names, amounts and ranges       s1, s2 and s3
//	textWriter   keys, values and sentences      c1 Name "Ann Lee"
//	factWriter   facts                           Server 1 log [1, 2]
//
// All three are stateless, and just append to the [Form].
package spelling
