package store

import (
	"context"
	"encoding/json"
	"net/http"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/internal/engine"
)

// engineTimeout bounds one request for a node's engine.
const engineTimeout = 5 * time.Second

// Title returns a store's name for reports, with its engine unless engineName is empty.
func Title(name, engineName string) string {
	if engineName == "" {
		return name
	}
	return name + " on " + engine.Named(engineName).String()
}

// NameInHistory is Title for a history's header. It omits the default engine, since programs
// compare that field.
func NameInHistory(name, engineName string) string {
	if engineName == engine.EtcdRaft {
		return name
	}
	return Title(name, engineName)
}

// EngineOverHTTP returns the name of the engine of the Lockstep node at an address. It returns ""
// if no such node responds, since a report must not guess.
func EngineOverHTTP(ctx context.Context, address string) string {
	ctx, cancel := context.WithTimeout(ctx, engineTimeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address+"/healthz", nil)
	if err != nil {
		return ""
	}
	h := HTTP{Transport: &http.Transport{DisableKeepAlives: true}}
	_, body, err := h.exchange(request)
	var health struct{ Cluster, Engine string }
	if err != nil || json.Unmarshal(body, &health) != nil || health.Cluster == "" {
		return ""
	}
	return engine.Named(health.Engine).Name
}

// EngineOverGRPC is like EngineOverHTTP, for a node's gRPC address.
func EngineOverGRPC(ctx context.Context, address string) string {
	c, err := client.New(client.Config{Addresses: []string{address}, DisableSessions: true, Timeout: engineTimeout})
	if err != nil {
		return ""
	}
	defer c.Close()
	status, err := c.Status(ctx)
	if err != nil {
		return ""
	}
	return engine.Named(status.GetEngine()).Name
}
