// Package manual names the manual, for messages that point to one of its pages.
package manual

// Dir is what a message puts before the name of a page.
const Dir = "Lockstep's docs/"

// Location says where a user finds Dir.
const Location = "The manual is the directory docs in the sources, the release archive or /usr/share/doc/lockstep."

// URL is the prefix of stable identifiers, such as the types of HTTP problems. Messages use Dir.
const URL = "https://github.com/lockstepdb/lockstep/blob/main/docs/"
