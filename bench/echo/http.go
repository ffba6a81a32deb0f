package echo

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
)

// serveHTTP responds to PUT, GET and DELETE on any path as if every key existed.
func serveHTTP(ctx context.Context, l net.Listener, value string, p *pacer) error {
	s := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, err := io.Copy(io.Discard, r.Body)
		p.sleep()
		switch {
		case err != nil: // the client has disconnected
		case r.Method == http.MethodGet:
			_, _ = io.WriteString(w, value)
		default:
			w.WriteHeader(http.StatusNoContent)
		}
	})}
	defer context.AfterFunc(ctx, func() { s.Close() })()
	if err := s.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}
