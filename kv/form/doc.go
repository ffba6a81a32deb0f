// Package form has the forms in which people and programs write keys and transactions down.
//
// Use ParseTxn for both forms of a transaction, and AppendTxn and AppendKey for results as JSON. The text form is a line for each compare and
// operation:
//
//	if revision orders/1 = 17
//	then put orders/1 paid
//	then put log/1 "orders/1 was paid"
//	else get orders/1
//
// Words are quoted by '...', which keeps every byte, or by "...", which has Go's escapes. A word
// that begins with # begins a comment. Input that has two likely meanings is refused.
//
// JSON has all that a kvpb.Transaction can say, under the same names. Members with keys and values are text. Bytes that are no text are in base64,
// under a name that ends in _base64, in requests as in results: so the one is never taken for the other.
package form
