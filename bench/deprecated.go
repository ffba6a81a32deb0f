package bench

// Departure is the former name of Failover.
//
// Deprecated: Use Failover.
type Departure = Failover

// Standing is the former name of Summary.
//
// Deprecated: Use Summary.
type Standing = Summary
