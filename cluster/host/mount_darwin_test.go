package host

import "testing"

func bindMount(t *testing.T, _, _ string)  { t.Skip("bind mounts need Linux") }
func mountTmpfs(t *testing.T, _, _ string) { t.Skip("tmpfs needs Linux") }
