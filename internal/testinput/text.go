package testinput

// UnusualText has what versions of Go may format differently, for tests that pin a stored digest. That includes a
// character of Unicode 17, two unassigned ones, an invalid byte, and the character that replaces such bytes.
const UnusualText = "a \"ü\" \\ <&>\n\t\b\x7f \u00a0\u200d\u2028\ue000 \U0001faea \u0378\U0001faff \xff \ufffd"
