package bugs

import "context"

// Weave is the former name of BuildMutants.
//
// Deprecated: Use BuildMutants.
func Weave(ctx context.Context, bugs []Bug, dir string) (*Woven, error) {
	return BuildMutants(ctx, bugs, dir)
}
