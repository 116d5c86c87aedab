title: Selectors in SQL92
demands: |
  With `expressionType` `SQL92`, a subscription is a condition on the properties of a message. Brokers refuse it unless `enablePropertyFilter` is on.

  - A missing property is unknown. A condition that is unknown does not hold, and neither does its opposite: three-valued logic.
  - Properties are text. Compared with a number, they are converted to its type. If that fails, the whole condition does not hold.
  - Only numbers have an order. Texts can be equal, unlike, or in a list.
  - `NOT` binds closer than a comparison: write `NOT (a = 1)`.
cases:
  condition:
    shows: "`@value` selects the messages for which it holds."
    each:
    - "a = 1"
    - "a = '1'"
    - "a <> 1"
    - "a > 1"
    - "a <= 2"
    - "a > 1.5"
    - "a < 3000000000"
    - "a > -1"
    - "a BETWEEN 2 AND 10"
    - "a NOT BETWEEN 2 AND 10"
    - "a IN ('1', 'x')"
    - "a NOT IN ('1', 'x')"
    - "a IS NULL"
    - "a IS NOT NULL"
    - "a = 1 AND b = 1"
    - "a = 2 OR b = 1"
    - "a > 5 OR b = 1"
    - "NOT (a = 1)"
    - "NOT a = 1"
    - "a = b"
    - "c = d"
    - "a <> c"
    - "TRUE"
    - "a CONTAINS '1'"
    - "a NOT CONTAINS '1'"
    - "a STARTSWITH '1'"
    - "a ENDSWITH '0'"
    - "a is null or a in ('x')"
    - "a = 1 /* or 2 */"
    given:
    - topic
    - group
    - send: {body: one, properties: {a: 1, b: 1}}
    - send: {body: two, properties: {a: 2}}
    - send: {body: ten, properties: {a: 10}}
    - send: {body: letter, properties: {a: x}}
    - send: {body: none}
    - send: {body: other, properties: {b: 1}}
    steps:
    - pull: {expressionType: SQL92, subscription: "@value"}
      ignore: ["message\\[\\d+\\]\\.(?!body$).*"]
    expect:
      "a = 1; a = '1'; a NOT BETWEEN 2 AND 10; a = 1 AND b = 1; a = 1 /* or 2 */": [{code: 0, messages: 1, body: one}]
      "a <> 1; a > 1; a > 1.5; a BETWEEN 2 AND 10; a NOT IN ('1', 'x'); NOT (a = 1)": [{code: 0, messages: 2, body: [two, ten]}]
      "a <= 2": [{code: 0, messages: 2, body: [one, two]}]
      "a < 3000000000; a > -1": [{code: 0, messages: 3, body: [one, two, ten]}]
      "a IN ('1', 'x')": [{code: 0, messages: 2, body: [one, letter]}]
      "a IS NULL": [{code: 0, messages: 2, body: [none, other]}]
      "a IS NOT NULL; a <> c": [{code: 0, messages: 4, body: [one, two, ten, letter]}]
      "a = 2 OR b = 1": [{code: 0, messages: 3, body: [one, two, other]}]
      "a > 5 OR b = 1": [{code: 0, messages: 3, body: [one, ten, other]}]
      "NOT a = 1": [20]
      "a = b": [{code: 0, messages: 2, body: [one, none]}]
      "c = d; TRUE": [{code: 0, messages: 6, body: [one, two, ten, letter, none, other]}]
      "a CONTAINS '1'; a STARTSWITH '1'": [{code: 0, messages: 2, body: [one, ten]}]
      "a NOT CONTAINS '1'": [{code: 0, messages: 2, body: [two, letter]}]
      "a ENDSWITH '0'": [{code: 0, messages: 1, body: ten}]
      "a is null or a in ('x')": [{code: 0, messages: 3, body: [letter, none, other]}]
  refused:
    shows: In a pull, an invalid condition selects every message. Only an empty condition is refused.
    each:
    - ""
    - "a ="
    - "a > 'x'"
    - "a = NULL"
    - "a IN (1)"
    - "a BETWEEN 2 AND 1"
    - "1"
    - "a = 'x"
    given: [topic, group, send]
    steps:
    - pull: {expressionType: SQL92, subscription: "@value"}
    expect:
      "(empty)": [23]
      "a =; a > 'x'; a = NULL; a IN (1); a BETWEEN 2 AND 1; 1; a = 'x": [{code: 0, messages: 1}]
  ignored-end:
    shows: What follows a complete condition is ignored.
    given: [topic, group, {send: {properties: {a: 1}}}]
    steps:
    - pull: {expressionType: SQL92, subscription: a = 1 whatever}
    expect: [{code: 0, messages: 1}]
  heartbeat:
    shows: A selector in a heartbeat counts for pulls without a subscription.
    given:
    - topic
    - group
    - send: {body: one, properties: {a: 1}}
    - send: {body: two, properties: {a: 2}}
    - heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: [{topic: $topic, subString: a = 2, subVersion: 1, expressionType: SQL92, classFilterMode: false, tagsSet: [], codeSet: []}]}]}}
    steps:
    - pull: {sysFlag: 0, subVersion: 1, expressionType: SQL92}
    expect: [{code: 0, messages: 1, body: two}]
  pop:
    shows: A pop with a selector returns only messages that it selects.
    given: [topic, group, {send: {body: one, properties: {a: 1}}}, {send: {body: two, properties: {a: 2}}}]
    steps:
    - pop: {queue: 0, expType: SQL92, exp: a = 2}
    expect: [{code: 0, messages: 1, body: two}]
  waits:
    shows: A pull that waits is not answered for a message that its selector excludes.
    given: [topic, group]
    steps:
    - pull: {sysFlag: 6, suspendTimeoutMillis: 30000, expressionType: SQL92, subscription: a = 2}
      as: waiting
      begin: true
    - send: {properties: {a: 1}}
      client: other
    - send: {body: awaited, properties: {a: 2}}
      client: other
    - answer: {of: waiting}
      within: 15000
    expect: [begun, 0, 0, {code: 0, messages: 1, body: awaited}]
  operators:
    shows: AND binds closer than OR, bounds are exact, and texts keep their quotes and capitals.
    given:
    - topic
    - group
    - sendBatch: {body: {batch: [{body: one, properties: {a: 1, b: 1, s: "it's"}}, {body: two, properties: {a: 2, b: 2, s: 世界, n: 9007199254740993}}, {body: three, properties: {a: 3, s: Abc, n: 9007199254740992}}, {body: minus, properties: {a: -2, s: cAb}}]}}
    steps:
    - pull: {expressionType: SQL92, subscription: "a = 1 OR a = 2 AND b = 2"}
      only: [body]
    - pull: {expressionType: SQL92, subscription: "(a = 1 OR a = 2) AND b = 2"}
      only: [body]
    - pull: {expressionType: SQL92, subscription: "a >= 2 AND a < 3"}
      only: [body]
    - pull: {expressionType: SQL92, subscription: "2 > a"}
      only: [body]
    - pull: {expressionType: SQL92, subscription: "NOT (b > 1 AND a > 0)"}
      only: [body]
    - pull: {expressionType: SQL92, subscription: "NOT (b > 1 OR a > 5)"}
      only: [body]
    - pull: {expressionType: SQL92, subscription: "n > 9007199254740992"}
      only: [body]
    - pull: {expressionType: SQL92, subscription: "s = 'it''s' OR s = 'abc' OR s IN ('世界', 'cab')"}
      only: [body]
    expect: [{code: 0, messages: 2, body: [one, two]}, {code: 0, messages: 1, body: two}, {code: 0, messages: 1, body: two}, {code: 0, messages: 2, body: [one, minus]}, {code: 0, messages: 2, body: [one, minus]}, {code: 0, messages: 1, body: one}, {code: 0, messages: 1, body: two}, {code: 0, messages: 2, body: [one, two]}]
  changed:
    shows: A new selector also counts for messages that were stored under the former one.
    given: [topic, group]
    steps:
    - {heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: [{topic: $topic, subString: a = 1, subVersion: 1, expressionType: SQL92, classFilterMode: false, tagsSet: [], codeSet: []}]}]}}, only: []}
    - {sendBatch: {body: {batch: [{body: one, properties: {a: 1}}, {body: two, properties: {a: 2}}]}}, only: []}
    - {pull: {sysFlag: 0, subVersion: 1, expressionType: SQL92}, only: [body]}
    - {heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: [{topic: $topic, subString: a = 2, subVersion: 2, expressionType: SQL92, classFilterMode: false, tagsSet: [], codeSet: []}]}]}}, only: []}
    - {pull: {sysFlag: 0, subVersion: 2, expressionType: SQL92}, only: [body]}
    expect: [0, 0, {code: 0, messages: 1, body: one}, 0, {code: 0, messages: 1, body: two}]
