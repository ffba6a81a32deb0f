package server

// Upgrading gRPC
//
// The memory budgets rely on behaviour that google.golang.org/grpc does not promise. After an
// upgrade, run `go test ./cluster/server/...`. Each item states what Lockstep assumes of gRPC, what
// would happen otherwise, and the test that fails then.
//
//   - It runs the tap before it reads the next frame, if its read buffer is off. Otherwise calls
//     get wrong stream ids: TestCallsWhoseFramesMix.
//   - It grants a large message's window in one WINDOW_UPDATE. Otherwise large messages arrive
//     without a reservation: TestALargeMessageGetsItsWindowWithItsReservation.
//   - Its internal stream has WriteStatus. Otherwise unfinished calls are never refused:
//     TestUnfinishedCallsEnd.
//   - Its internal stream has SendCompress. Otherwise responses are compressed into copies that no
//     budget counts: TestResponsesAreNotCompressed.
//   - It prefers the deprecated RPCDecompressor to the registered gzip. Otherwise all messages are
//     inflated at once, before any reservation: TestDecodedMessagesShareABudget.
//   - It resets a stream for a WINDOW_UPDATE of 0, and sets no read deadline after the handshake.
//     Otherwise a client that does not read loses its connection instead of its stream:
//     TestSlowReaderOverGRPC, TestAStreamThatIsNotReadEndsAlone.
//   - It has canceled a stream before it writes its reset, or reads the frame after the client's.
//     Otherwise responses of reset streams stay counted: TestAResetReleasesTheResponseOfItsStream.
//   - It blocks a send only when 64 KiB of the stream are unsent. Otherwise small messages block a
//     stream without a time limit: TestAPipelineWhoseSmallResultsAreNotReadEnds.
//   - It writes a message's buffers without copying them first. Otherwise each watcher holds a copy
//     of a change: TestWatchersShareALargeChange.
//   - It accepts a mem.Buffer of ours, and reads it only when it writes it. Otherwise an unpaged
//     list holds a copy of all data: TestUnpagedListsOfAllData.
//   - Its client gives the pings that measure the bandwidth a fixed payload. Otherwise etcd's
//     clients send a ping for nearly every response: TestTheBDPPingOfGRPCIsRecognized.
//   - It pools buffers of 4, 16 and 32 KiB. Otherwise the budgets count too little:
//     TestSizesOfPooledBuffers.
//
// One assumption has no test. The metrics of etcd's port compare an error with gRPC's text
// "transport is closing". If that text changes, a few disconnects are counted as UNAVAILABLE.
