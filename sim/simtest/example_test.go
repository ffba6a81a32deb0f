package simtest_test

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"

	"github.com/lockstepdb/lockstep/cluster/client/portable"
	"github.com/lockstepdb/lockstep/sim/simtest"
)

// Two clients increment a counter without a condition, and the final check finds a lost update. In
// a test, call simtest.Run(t, simtest.Options{}, setup) instead of Find.
func Example() {
	read := func(ctx context.Context, c *portable.Client) (int, error) {
		item, err := c.Get(ctx, []byte("counter"))
		if err != nil || !item.Found {
			return 0, err
		}
		return strconv.Atoi(string(item.Value))
	}
	setup := func(s *simtest.Sim) {
		acknowledged := 0
		for _, name := range []string{"alice", "bob"} {
			s.Client(name, func(ctx context.Context, c *portable.Client) error {
				n, err := read(ctx, c)
				if err == nil {
					// This put needs client.IfRevision.
					_, err = c.Put(ctx, []byte("counter"), []byte(strconv.Itoa(n+1)))
				}
				if err == nil {
					acknowledged++
				}
				return nil // a failed call is no bug
			})
		}
		s.Finally(func(ctx context.Context, c *portable.Client) error {
			n, err := read(ctx, c)
			if err == nil && n < acknowledged {
				err = fmt.Errorf("the counter is %d after %d increments", n, acknowledged)
			}
			return err
		})
	}

	dir, err := os.MkdirTemp("", "simtest")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)
	failure, err := simtest.Find(simtest.Options{Dir: dir}, setup)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(failure.Message)
	fmt.Println("faults needed:", len(failure.Faults))
	// Output:
	// the final check fails: the counter is 1 after 2 increments
	// faults needed: 0
}
