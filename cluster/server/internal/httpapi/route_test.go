package httpapi

import (
	"bytes"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/cluster/server/internal/apidoc"
	"github.com/stretchr/testify/require"
)

// These tests compare the handlers' tables and types with the OpenAPI description. They find what
// TestOpenAPIConformance can't, because none of its requests would use it.

// redirectPaths only lead to another page, whose description names them.
var redirectPaths = []string{"/docs", "/ui", "/swagger", "/swagger/", "/swagger/index.html"}

func TestEveryRouteIsDescribed(t *testing.T) {
	var served, described []string
	for path, ofPath := range routes {
		if path == KeyPrefix {
			path += "{id}"
		}
		for _, r := range ofPath {
			served = append(served, r.verb+" "+path)
		}
	}
	for path := range pages {
		if slices.Contains(redirectPaths, path) {
			require.True(t, bytes.Contains(apidoc.Source, []byte("`"+path+"`")), "%s is not named", path)
		} else {
			served = append(served, "GET "+path)
		}
	}
	placeholder := regexp.MustCompile(`\{\w+\}`)
	for _, r := range parseAPIPage(t).Routes {
		described = append(described, placeholder.ReplaceAllString(r.Name, "{id}"))
	}
	require.ElementsMatch(t, served, described)
}

func TestEveryQueryParameterIsDescribed(t *testing.T) {
	accepted := map[string][]string{
		"GET /v1/{key}":  slices.Collect(maps.Keys(getParameters)),
		"HEAD /v1/{key}": slices.Collect(maps.Keys(getParameters)),
		"PUT /v1/{key}":  slices.Collect(maps.Keys(leaseParameters)),
		"GET /keys":      slices.Collect(maps.Keys(rangeParameters)),
		"DELETE /keys":   slices.Collect(maps.Keys(deleteParameters)),
		"POST /compact":  slices.Collect(maps.Keys(compactParameters)),
		"GET /watch":     slices.Collect(maps.Keys(watchParameters)),
		"POST /leases":   slices.Collect(maps.Keys(leaseParameters)),
		"GET /leases":    slices.Collect(maps.Keys(listLeasesParameters)),
	}
	for _, r := range parseAPIPage(t).Routes {
		var described []string
		for _, p := range slices.Concat(r.Own, r.Common) {
			if p.In == "query" {
				described = append(described, p.Name)
			}
		}
		require.ElementsMatch(t, accepted[r.Name], described, r.Name)
	}
}

func TestEveryMemberOfADocumentIsDescribed(t *testing.T) {
	described := map[string][]string{"Problem": {"response_bytes_max"}} // only gRPC sets it
	for _, s := range parseAPIPage(t).Components.Schemas {
		for _, p := range s.Value.Properties {
			described[s.Key] = append(described[s.Key], p.Key)
			for _, nested := range p.Value.Properties {
				described[p.Key] = append(described[p.Key], nested.Key)
			}
		}
	}
	for name, document := range map[string]any{
		"Problem": ProblemDocument{}, "leader": LeaderDocument{}, "caller": CallerDocument{},
		"Limits": limitsBody{}, "Health": healthDocument{}, "SlowNode": slowNodeDocument{},
		"Replacement": replacementDocument{}, "Contradiction": contradictionDocument{},
	} {
		require.ElementsMatch(t, jsonMembers(document), described[name], name)
	}
}

// jsonMembers returns the JSON names of a struct's fields, including those of embedded structs.
func jsonMembers(document any) (names []string) {
	for _, field := range reflect.VisibleFields(reflect.TypeOf(document)) {
		if !field.Anonymous {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			names = append(names, name)
		}
	}
	return names
}
