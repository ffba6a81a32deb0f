package netns

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"syscall"
)

// namespaceVariable passes the kernel's name for the new namespace to the re-executed process,
// which thereby knows that it is in its own namespace.
const namespaceVariable = "LOCKSTEP_CHAOS_NAMESPACE"

// Enter re-executes the process with the same arguments in a new network namespace, and returns an
// error only if that fails. In the re-executed process it returns nil. Call it before doing
// anything else.
func Enter() error {
	if name, err := currentNamespace(); err == nil && os.Getenv(namespaceVariable) == name {
		return nil
	}
	for tool, pack := range map[string]string{"ip": "iproute2", "tc": "iproute2", "ss": "iproute2", "nft": "nftables"} {
		if _, err := exec.LookPath(tool); err != nil {
			return fmt.Errorf("network namespaces need root, Linux and %s: %w", pack, err)
		}
	}
	runtime.LockOSThread() // exec keeps the namespace of the calling thread
	defer runtime.UnlockOSThread()
	if err := unshare(); err != nil {
		return fmt.Errorf("network namespaces need root and Linux: %w", err)
	}
	name, err := currentNamespace()
	if err != nil {
		return err
	}
	self, err := os.Executable()
	if err != nil {
		return err
	}
	err = syscall.Exec(self, os.Args, append(os.Environ(), namespaceVariable+"="+name))
	return errors.Join(errors.New("can't begin again in a network namespace"), err)
}

// currentNamespace returns the kernel's name for the calling thread's network namespace.
func currentNamespace() (string, error) { return os.Readlink("/proc/thread-self/ns/net") }
