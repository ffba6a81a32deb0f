// Package httpapi serves the HTTP API and the admin address, on top of package service.
//
// Start reading at route.go, which maps paths to handlers. Each handler is a method of exchange,
// the state of one request. A method that can refuse the request returns false if it has sent the
// response, and its caller then only returns.
//
//   - get.go, write.go, list.go, delete_range.go, txn.go, compact.go, lease.go, session.go,
//     limits.go and watch.go have the handlers, and pages.go the probes and the documentation.
//   - key_path.go, query.go and precondition.go parse the parts of a request.
//   - body.go and response.go move bodies within the memory budgets. problem.go writes errors.
//   - admin.go and status_page.go serve the admin address.
package httpapi
