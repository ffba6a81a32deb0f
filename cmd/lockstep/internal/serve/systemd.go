package serve

import (
	"log/slog"
	"net"
	"os"
)

// States of sd_notify(3).
const (
	stateReady    = "READY=1"
	stateStopping = "STOPPING=1"
)

// notifySystemd sends a state to systemd, if NOTIFY_SOCKET is set. A unit of Type=notify counts as
// started when it has sent stateReady.
func notifySystemd(state string, log *slog.Logger) {
	name := os.Getenv("NOTIFY_SOCKET")
	if name == "" {
		return
	}
	socket, err := net.DialUnix("unixgram", nil, &net.UnixAddr{Name: name, Net: "unixgram"})
	if err == nil {
		defer socket.Close()
		_, err = socket.Write([]byte(state))
	}
	if err != nil {
		log.Warn("can't notify systemd", "state", state, "error", err.Error())
	}
}
