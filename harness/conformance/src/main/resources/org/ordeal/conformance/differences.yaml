# Cases in which the reference broker differs from Apache RocketMQ by choice, with the reason. Its own
# answers are recorded too: any other answer fails. In a name, * stands for any letters. The first
# name that fits counts.
differences:
  "nameserver/route-field-missing": &field >
    A field that is missing or no number is refused with 29 and a sentence that names it. Apache RocketMQ answers 1 with a Java exception, or takes a default.
  "reply/*-field-missing-*": Only the answer to a send names the region.
  "*/*field-missing-*": *field
  "*/number-*": *field
  "errors/no-fields-*": *field
  "errors/binary-fields-missing-*": *field
  "errors/after-an-error": *field
  "clients/*-field-missing": *field
  "nameserver/route-name-": *field
  "sending/topic-name-empty": *field
  "timers/level-x": *field
  "clients/heartbeat-body-*": &body >
    A body that is missing or is not what the request needs is refused with 29 and a sentence. Apache RocketMQ answers 1 with a Java exception, or does nothing.
  "clients/consume-directly-offline": *body
  "errors/json-body-*": *body
  "*/*-no-body": *body
  "errors/binary-*": &format >
    A request in the binary format is answered in the binary format, by Apache RocketMQ in JSON. Clients tell the formats apart by a byte of the frame.
  "sending/binary-header": *format
  "nameserver/brokers-of-a-group": &keys >
    The keys of JSON are strings. Apache RocketMQ writes numbers, which only few parsers accept.
  "nameserver/clusters": *keys
  "nameserver/register": *keys
  "nameserver/register-slave": *keys
  "offsets/all": *keys
  "offsets/correction*": *keys
  "nameserver/setting-*": Settings are not changed while the NameServer runs.
  "message/property-empty": A property without a value is kept.
  "*/dead-letter*": A dead letter names its first topic and id also when the broker made it, and has no `DELAY=0`, which clients read like no delay.
  "sending/body-empty": &illegal >
    What cannot be stored is refused with 13 and a sentence. Apache RocketMQ answers 1 with a Java exception.
  "sending/batch-cut": *illegal
  "sending/batch-empty": *illegal
  "sending/batch-too-large": *illegal
  "sending/batch-delayed": A batch with a delayed message is refused. Apache RocketMQ delivers the message at once.
  "sending/batch-by-send": The messages of a batch do not share one `UNIQ_KEY`.
  "limits/batch-properties": The broker adds properties to each message of a batch, and they count.
  "sending/permission-*": >
    The broker itself refuses a message to a topic that may not be written. Apache's broker leaves this to the clients, which notice it when they renew their routes.
  "pulling/permission-*": &forbidden A refusal has its reason in words and no `forbiddenType`, which no client reads.
  "pulling/disabled-group": *forbidden
  "pulling/broadcast-disabled": *forbidden
  "pulling/most-bytes-*": The limit `maxMsgBytes` is kept, also for messages in memory.
  "pulling/expression-unknown": &selector >
    A subscription that cannot be read is refused. Apache RocketMQ delivers all messages, as if there were no condition.
  "selectors/refused-*": *selector
  "offsets/commit-value--1": A negative offset is refused.
  "offsets/clone-all-topics": Without a topic, the offsets in all topics are copied. Apache RocketMQ copies none.
  "offsets/reset-online": The offsets are reset in the broker, as by 5.5.0, and the consumers are told, as by 5.1.0.
  "offsets/time-span": Times are numbers; the tools make texts of them.
  "topics/queues-*": &nonsense A number of queues below 1 and a permission above 7 are refused.
  "topics/permission-*": *nonsense
  "topics/attribute-removed": An attribute that a new topic does not have may be removed.
  "topics/system-topics": The system topics are those that the reference broker has.
  "clients/heartbeat-unknown-group": A heartbeat is answered as by 5.1.0, and the group that it creates is shown as by 5.5.0.
  "clients/consume-directly": The request to the client has only the fields that it reads.
  "transactions/half-by-flag": Only the property makes a half message.
  "transactions/asked*": The producer is asked with the message as it was sent. Apache's broker stores it anew for each question, so there a committed message keeps `TRANSACTION_CHECK_TIMES` and loses its flag.
  "pop/pop-most-0": A pop for no messages returns one.
  "pop/ack-receipt*": A receipt that names no pop is refused with a sentence, or has no effect.
  "offsets/reset-forward-false": Without `isForce`, a reset only goes back.
  "clients/connected-twice": A client is listed once. Apache RocketMQ lists each of its connections.
  "races/slow-reader": A client that does not read is told to ask again.
  "restarts/lock-of-another": Locks outlive a restart.
  "restarts/committed-again": A second commit delivers nothing.
  "transactions/delayed-*": The message comes after its commit. Apache's broker never delivers it; its clients do not send such messages.
  "nameserver/unregister-reconnected": A late request over an old connection must not end a newer registration.
  "pulling/commits-lower": A pull never moves the offset back.
  "pop/retries-of-former-tag": A message that the group has popped comes again under any tag.
# Cases in which the reference broker answers only like older releases. In any other, that might bring
# back a bug that Apache RocketMQ has fixed since.
older:
- message/batch
- message/transaction
- sending/queue-beyond
- sending/topic-name-*
- sending/batch
- sending/batch-long-topic
- offsets/commit-unknown-group
- topics/all
- topics/group-name-*
- retry/order-of-a-queue
- clients/heartbeat*
- clients/joined
- clients/not-told
- clients/subscription-*
- transactions/commit
- transactions/rollback
- transactions/half-tagged
- pop/comes-again
- pop/ack
- pop/invisible
- pop/invisible-shorter
