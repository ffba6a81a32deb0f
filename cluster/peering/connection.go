package peering

// WindowBytes is the HTTP/2 window of bulk and snapshot connections.
const WindowBytes = 4 << 20
