package sim

// cpu is the processor of a simulated machine.
type cpu struct{}
