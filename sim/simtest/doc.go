// Package simtest tests your own code against a failing Lockstep cluster, in an ordinary go test.
//
// Write a lock, a queue or a controller as a function of a [portable.Client], and pass it to [Run].
// Each seed starts a cluster of real nodes in simulated time, and runs your functions as its
// clients with the real Go client. Nodes crash and the network splits. Your clients are paused,
// killed, restarted and cut off. When one of your checks fails, Run reduces the faults to those
// that matter, saves a trace and a timeline, and prints the command that replays the run.
//
// The tutorial is docs/simulator-your-client.md.
//
// # A run
//
//  1. The setup function adds clients and checks to a [Sim]. It is called again for every run, so
//     it must create all variables that they share.
//  2. Faults happen for Options.Duration. Your code takes no simulated time, except where it waits.
//  3. All faults end, and crashed clients start again. Every [Sim.Client] must return.
//  4. The [Sim.Finally] checks run.
//  5. The context of every [Sim.Service] is cancelled, and it must return.
//
// A seed fails if a function returns an error, panics or does not return in time, or if an
// invariant or an assertion on the Sim fails. The test also fails if no call of a Client or Service
// succeeds in any seed, nor in a run without faults.
//
// # Rules
//
// Only one goroutine runs at a time, so the clients and checks may share variables without locks.
// In return your code must wait, read the time and draw random numbers only through package
// portable, and must not depend on the order of a map. A goroutine that blocks elsewhere is
// reported with its line. Some seeds run twice, and the first call that differs is reported. The
// test can't see time.Now or time.Since: unless they change a call, they go unnoticed.
//
// # Limits
//
// Clients can use gets, puts, deletes, ranges, lists, transactions, compactions, watches and
// leases, but not LeaseState, Leases, Limits, the calls that manage the cluster, or etcd's API. A
// run has at most 64 clients. No fault destroys data, but expect ErrRefused, ErrUnknown, and
// ErrCompacted from an interrupted watch. `lockstep sim --plan` can't run a saved plan, because it
// lacks your code; see Options.Plan.
//
// If your error names a key or a number, such as jobs/7 or "job 7", the failure also prints the
// calls and log lines that mention it.
//
// # Environment
//
// These variables override the options of Run:
//
//	SIMTEST_SEEDS=5000     the number of seeds; 17-17 or 100-199 selects them
//	SIMTEST_FOR=10m        run seeds for this real time, from a random one that is printed
//	SIMTEST_PLAN=FILE      run a saved plan exactly once, as under a debugger
//
// Importing this package wraps crypto/rand.Reader, from which the simulated nodes draw their
// election timeouts. All other goroutines still get real random numbers. Runs of parallel tests
// take turns.
package simtest
