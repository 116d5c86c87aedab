# How Apache RocketMQ 5.5.1 answers with the profile rocksdb, where its default answers differ.
# The format is that of `ordeal conformance --accept`. Any other difference in these cases still counts.
"pulling/at-most-0 code: 1, not 0": &none A pull of no messages is an error.
"pulling/at-most--1 code: 1, not 0": *none
"timers/* message[*].properties.REAL_*: absent, not *": A delivered timer lacks REAL_TOPIC and REAL_QID.
"timers/* awaited: too early, *": The finding early-timers.
"timers/recall-late code: 0, not 604": A timer that fired early can still be recalled (early-timers).
"pop/pop-most-0 fields.restNum: 3, not 2": &rest A pop of no messages counts one more as left.
"pop/pop-field-missing-maxMsgNums fields.restNum: 2, not 1": *rest
"pop/* fields.orderCountInfo: absent, not ": An empty field is left out.
"pop/* message[0].topic: %RETRY%$group_$topic, not $topic": &retry A retry keeps its retry topic.
"pop/retries-of-similar-topic message[0].topic: %RETRY%$group_a_$topic_b, not a_$topic_b": *retry
"pop/ack-receipt-0 1 2 3 code: 0, not 1": &invalid Invalid acknowledgements get other codes.
"pop/ack-field-missing-consumerGroup code: 1, not 0": *invalid
