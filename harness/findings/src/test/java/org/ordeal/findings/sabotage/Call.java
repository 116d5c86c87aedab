package org.ordeal.findings.sabotage;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An invocation with its completion. */
record Call(Line invocation, Line completion) {

  /** Returns the completed calls of the clients, in order of completion. */
  static List<Call> in(List<Line> history) {
    Map<Object, Line> open = new HashMap<>();
    List<Call> calls = new ArrayList<>();
    for (Line line : history) {
      if (line.type().equals("invoke")) {
        open.put(line.process(), line);
      } else if (!line.ofNemesis() && open.containsKey(line.process())) {
        calls.add(new Call(open.remove(line.process()), line));
      }
    }
    return calls;
  }

  boolean is(String name) {
    return invocation.f().equals(name);
  }

  boolean ok(String name) {
    return completion.ok(name);
  }

  boolean failed() {
    return completion.type().equals("fail");
  }

  String key() {
    return invocation.key();
  }

  /** Returns the argument as text, such as the value of a message. */
  String argument() {
    return String.valueOf(invocation.value());
  }

  long start() {
    return invocation.time();
  }

  long end() {
    return completion.time();
  }
}
