// Package up implements `lockstep up` and `lockstep down`, which run a cluster on one machine. It
// starts the nodes as child processes on loopback, reports what happens to them, restarts nodes
// that exit, and stops them together.
//
// runCluster is the entry point, and stopCluster stops a running cluster. The decisions are made by
// plain values that tests can drive: clusterPlan assigns the addresses, monitor turns observations
// of the nodes into events, and directory decides whether a data directory may be used.
//
// Guarantees:
//   - Nothing is written before all checks have passed: the ports are free, and the directory is
//     writable, holds no foreign data, and is not in use.
//   - The nodes exit with this process, however it exits. On Linux the kernel kills them
//     (PR_SET_PDEATHSIG). On all systems they watch a pipe whose other end only this process holds.
//   - A directory belongs to one cluster of one size. cluster.json records that, and the ports.
//   - A cluster that has served never starts empty, even if all its nodes' directories are deleted.
package up
