package workload

import "math"

// theta is the skew of the Zipf distribution in YCSB's workloads.
const theta = .99

// The constants of YCSB's ScrambledZipfianGenerator. It draws a rank among 10 billion items,
// whatever the number of keys, and hashes the rank to one of the preloaded keys. Popular keys are
// thus scattered, and stay popular when keys are added. As in YCSB, zeta is precomputed for that
// number of items.
const (
	scrambledItems = 1e10
	scrambledZeta  = 26.46902820178302
)

// zipfian generates ranks from 0, where the probability of rank k is proportional to 1/(k+1)^theta.
// Ranks 0 and 1 get their exact probability, and the others a continuous approximation. The method
// is from Gray et al., "Quickly Generating Billion-Record Synthetic Databases", SIGMOD 1994, and
// YCSB uses it too. The Zipf of math/rand supports only exponents above 1.
type zipfian struct {
	items float64
	zeta  float64 // the sum of 1/k^theta for k from 1 to items
	eta   float64
}

func newZipfian(items, zetaOfItems float64) zipfian {
	z := zipfian{items: items, zeta: zetaOfItems}
	z.eta = (1 - math.Pow(2/items, 1-theta)) / (1 - zeta(0, 2, 0)/zetaOfItems)
	return z
}

// zeta extends the partial sum of the zeta series: it returns sum plus 1/(i+1)^theta for each i in
// [from, to).
func zeta(from, to int, sum float64) float64 {
	for i := from; i < to; i++ {
		sum += 1 / math.Pow(float64(i+1), theta)
	}
	return sum
}

// rank maps a uniform random number in [0, 1) to a Zipf-distributed popularity rank, where 0 is the
// most popular item.
func (z *zipfian) rank(uniform float64) uint64 {
	share := uniform * z.zeta
	switch {
	case share < 1 || z.items < 2:
		return 0
	case share < 1+math.Pow(.5, theta) || z.items < 3:
		return 1
	}
	return uint64(min(z.items-1, z.items*math.Pow(z.eta*uniform-z.eta+1, 1/(1-theta))))
}

// grow extends the distribution to a larger number of items.
func (z *zipfian) grow(items uint64) {
	if before := int(z.items); int(items) > before {
		*z = newZipfian(float64(items), zeta(before, int(items), z.zeta))
	}
}

// scramble is YCSB's hash for scattering ranks: the absolute value of FNV-1a over the rank's eight
// bytes in little-endian order.
func scramble(rank uint64) uint64 {
	hash := uint64(0xcbf29ce484222325)
	for range 8 {
		hash = (hash ^ rank&0xff) * 1099511628211
		rank >>= 8
	}
	if signed := int64(hash); signed < 0 {
		return uint64(-signed)
	}
	return hash
}
