// Package apidoc holds the OpenAPI document of the HTTP API. Parse converts it to JSON and to an
// HTML page.
package apidoc
