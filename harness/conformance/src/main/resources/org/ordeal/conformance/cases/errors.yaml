title: Error codes and malformed requests
demands: |
  An unknown request is answered with 3, a request that cannot be read with an error.

  - A frame is a length, a header in JSON or in the binary format, and a body. The answer may have either format.
  - A frame that is no request must not harm the broker or other requests: it is refused, ignored, or ends the connection.
  - Unknown fields, languages and versions are accepted, so that newer clients work with older brokers.
cases:
  unknown-code:
    shows: The unknown request @value is refused.
    each: [0, 9998, -5]
    steps:
    - ask: {header: {code: "@value"}}
  header:
    shows: The header value @name does not matter.
    each:
    - {name: version-0, header: {version: 0}}
    - {name: version-none, header: {version: 9999}}
    - {name: language-go, header: {language: GO}}
    - {name: language-rust, header: {language: RUST}}
    - {name: language-unknown, header: {language: NOSUCH}}
    - {name: opaque-negative, header: {remark: x}}
    - {name: unknown-value, header: {nosuch: 1}}
    given: [topic]
    steps:
    - maxOffset: {header: "@header"}
  no-fields:
    shows: The request @value needs fields.
    each: [sendLong, sendBatch, offset, deleteTopic, queryMessage, viewMessage]
    steps:
    - "@value": {header: {extFields: {}}}
  extra-field:
    shows: A field that the broker does not know is ignored.
    given: [topic]
    steps:
    - maxOffset: {nosuch: 1}
  binary:
    shows: The request @value in the binary header format is answered alike.
    each: [maxOffset, offset, showTopic, members]
    given: [topic, group, send, {commit: {}}, heartbeat]
    steps:
    - "@value": {binary: true}
  binary-fields-missing:
    shows: A binary request needs its fields too.
    each: [maxOffset]
    steps:
    - "@value": {binary: true, header: {extFields: {}}}
  one-way-unknown:
    shows: An unknown one-way request has no answer.
    steps:
    - ask: {header: {code: 9998, flag: 2}}
  in-parallel:
    shows: Requests on one connection are answered independently, whichever is ready first.
    given: [topic, group]
    steps:
    - pull: {sysFlag: 6, suspendTimeoutMillis: 30000}
      as: waiting
      begin: true
    - maxOffset
    - send
    - answer: {of: waiting}
      within: 15000
  after-an-error:
    shows: A request after one that was refused is served on the same connection.
    given: [topic]
    steps:
    - maxOffset: {queue: x}
    - maxOffset
  answer-to-nothing:
    shows: An answer to a request that the broker never sent is ignored.
    steps:
    - ask: {header: {code: 0, flag: 3}}
  frame:
    shows: A frame @name ends the connection, or is ignored.
    each:
    - {name: without-json, header: "x"}
    - {name: with-a-list, header: "[]"}
    - {name: with-an-empty-object, header: "{}"}
    - {name: without-a-header, header: ""}
    - {name: with-half-an-object, header: '{"code":30,'}
    steps:
    - frame: {header: "@header"}
  frame-header-too-long:
    shows: A frame whose header is longer than the frame ends the connection.
    steps:
    - frame: {header: "{}", headerLength: 1000}
  frame-format-unknown:
    shows: A frame with an unknown header format ends the connection.
    steps:
    - frame: {header: "{}", format: 9}
  frame-too-long:
    shows: A frame that announces @value bytes ends the connection.
    each: [16777217, 2147483647, -1]
    steps:
    - frame: {header: "{}", length: "@value"}
  frame-binary-cut:
    shows: A binary header that ends too early ends the connection.
    steps:
    - frame: {header: {hex: "001e000000"}, format: 1}
  nameserver-frame:
    shows: A frame @name ends the connection to the NameServer.
    each:
    - {name: without-json, header: "x"}
    - {name: without-a-header, header: ""}
    steps:
    - frame: {to: nameserver, header: "@header"}
  json-body:
    shows: The request @value needs a body in JSON.
    each: [lock, unlock, group, groupList, topicList, checkClient, assignment, requestMode]
    steps:
    - "@value": {body: "x{"}
