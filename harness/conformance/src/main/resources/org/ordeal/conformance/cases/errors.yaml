title: Error codes and malformed requests
demands: |
  These cases test the rules for [frames](../frames.md).
cases:
  unknown-code:
    shows: The unknown request @value is refused.
    each: [0, 9998, -5]
    steps:
    - ask: {header: {code: "@value"}}
    expect: [3]
  header:
    shows: The header value @name does not matter.
    each:
    - {name: version-0, header: {version: 0}}
    - {name: version-none, header: {version: 9999}}
    - {name: language-go, header: {language: GO}}
    - {name: language-rust, header: {language: RUST}}
    - {name: language-unknown, header: {language: NOSUCH}}
    - {name: remark, header: {remark: x}}
    - {name: unknown-value, header: {nosuch: 1}}
    given: [topic]
    steps:
    - maxOffset: {header: "@header"}
    expect: [{code: 0, offset: 0}]
  no-fields:
    shows: The request @value needs fields.
    each: [sendLong, sendBatch, offset, deleteTopic, queryMessage, viewMessage]
    steps:
    - "@value": {header: {extFields: {}}}
    expect:
      "sendLong; sendBatch; offset; queryMessage; viewMessage": [1]
      "deleteTopic": [29]
  extra-field:
    shows: A field that the broker does not know is ignored.
    given: [topic]
    steps:
    - maxOffset: {nosuch: 1}
    expect: [{code: 0, offset: 0}]
  binary:
    shows: The request @value in the binary header format is answered alike, with a JSON header.
    each: [maxOffset, offset, showTopic, members]
    given: [topic, group, send, {commit: {}}, heartbeat]
    steps:
    - "@value": {binary: true}
    expect:
      "maxOffset; offset": [{code: 0, offset: 1}]
      "showTopic; members": [0]
  binary-fields-missing:
    shows: A binary request needs its fields too.
    each: [maxOffset]
    steps:
    - "@value": {binary: true, header: {extFields: {}}}
    expect: [1]
  one-way-unknown:
    shows: An unknown one-way request has no answer.
    steps:
    - ask: {header: {code: 9998, flag: 2}}
    expect: [ignored]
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
    expect: [begun, {code: 0, offset: 0}, 0, {code: 0, messages: 1}]
  after-an-error:
    shows: A request after one that was refused is served on the same connection.
    given: [topic]
    steps:
    - maxOffset: {queue: x}
    - maxOffset
    expect: [1, {code: 0, offset: 0}]
  answer-to-nothing:
    shows: An answer to a request that the broker never sent is ignored.
    steps:
    - ask: {header: {code: 0, flag: 3}}
    expect: [ignored]
  frame:
    shows: A header that is no JSON object ends the connection. An empty object leaves it open.
    each:
    - {name: without-json, header: "x"}
    - {name: with-a-list, header: "[]"}
    - {name: with-an-empty-object, header: "{}"}
    - {name: without-a-header, header: ""}
    - {name: with-half-an-object, header: '{"code":30,'}
    steps:
    - frame: {header: "@header"}
    expect:
      "without-json; with-a-list; without-a-header; with-half-an-object": [closed]
      "with-an-empty-object": [ignored]
  frame-header-too-long:
    shows: A frame whose header is longer than the frame ends the connection.
    steps:
    - frame: {header: "{}", headerLength: 1000}
    expect: [closed]
  frame-format-unknown:
    shows: A frame with an unknown header format ends the connection.
    steps:
    - frame: {header: "{}", format: 9}
    expect: [closed]
  frame-too-long:
    shows: A frame that announces @value bytes ends the connection.
    each: [16777217, 2147483647, -1]
    steps:
    - frame: {header: "{}", length: "@value"}
    expect: [closed]
  frame-binary-cut:
    shows: A binary header that ends too early ends the connection.
    steps:
    - frame: {header: {hex: "001e000000"}, format: 1}
    expect: [closed]
  nameserver-frame:
    shows: A frame @name ends the connection to the NameServer.
    each:
    - {name: without-json, header: "x"}
    - {name: without-a-header, header: ""}
    steps:
    - frame: {to: nameserver, header: "@header"}
    expect: [closed]
  json-body:
    shows: The request @value needs a body in JSON.
    each: [lock, unlock, group, groupList, topicList, checkClient, assignment, requestMode]
    steps:
    - "@value": {body: "x{"}
    expect: [1]
