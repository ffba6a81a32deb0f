package watch

// Patience is the former name of UnreadyTimeout.
//
// Deprecated: Use UnreadyTimeout.
type Patience = UnreadyTimeout
