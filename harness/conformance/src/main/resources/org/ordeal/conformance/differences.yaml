# Where the reference broker differs from the newest recorded release: at most twelve reasons, each a
# stronger guarantee or a published defect. Its own answers to these cases are recorded too, and any
# other answer fails. In the name of a case, * stands for any letters.
A transaction ends once, and its first decision counts.:
  apache: A second commit delivers the message again, and a commit after a rollback delivers it.
  cases: [transactions/committed-twice, transactions/committed-after-rollback, restarts/committed-again]
A check does not change a half message.:
  apache: Each check stores a new copy with other properties, and [loses the message's flag](../findings.md#half-message-flag).
  cases: [transactions/asked*]
An acknowledged message is delivered, unless its producer withdraws it or never commits it.:
  apache: A committed message with a delay is never delivered. Nor is a message with the `sysFlag` 4 but without `TRAN_MSG`.
  cases: [transactions/delayed-*, transactions/half-by-flag]
A popped message comes again until it is acknowledged.:
  apache: If the group changes its tag, the retries with the former tag are skipped.
  cases: [pop/retries-of-former-tag]
A consumer gets only messages that its condition selects. An invalid condition is refused with 23.:
  apache: A pull with an invalid condition gets all messages.
  cases: [selectors/refused-*, pulling/expression-unknown]
An acknowledged commit of an offset takes effect. Consumers learn of a reset by request 220.:
  apache: After a reset, commits are acknowledged and ignored until the next pull, which is answered with 21.
  cases: [offsets/commit-after-reset, offsets/reset-online]
A late pull does not undo a commit. Only requests 15, 222 and 314 lower the offset of a group that pulls.:
  apache: The offset in a pull replaces a higher offset.
  cases: [pulling/commits-lower]
A lock holds over a restart or a fail-over.:
  apache: Locks are forgotten, so two consumers can own one queue.
  cases: [restarts/lock-of-another]
A client is one member of its group, however often it connects.:
  apache: Each connection is a member, and [nobody reads the queues of the duplicate](../findings.md#closed-consumer).
  cases: [clients/connected-twice]
A late request cannot remove a live broker from the routes. Only the connection of a registration can end it.:
  apache: Request 104 removes the broker, over whichever connection it comes.
  cases: [nameserver/unregister-reconnected]
No client can fill the broker's memory. The pull of a client that does not read is answered with 20. A topic has at most 8,192 queues (else 29), a batch at most 10,000 messages (else 1); see [all limits](../developers/reference-broker.md#expiry-and-limits).:
  apache: The messages are added to the answers that wait for this client. The number of queues has no limit, and a batch is limited only by its bytes.
  cases: [races/slow-reader]
A full disk costs no message that has not expired, because `cleanFileForciblyEnable` is `false` by default.:
  apache: The default is `true`. Above 85 % of the disk, the oldest files of the commit log are deleted, whether or not they were consumed.
  cases: []
