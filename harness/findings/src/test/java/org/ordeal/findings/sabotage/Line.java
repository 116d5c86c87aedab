package org.ordeal.findings.sabotage;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A line of {@code history.jsonl} as plain JSON, without Ordeal's own reader. */
@JsonIgnoreProperties("index")
@JsonInclude(JsonInclude.Include.NON_NULL)
record Line(
    long time,
    Object process,
    String type,
    String f,
    @Nullable Object value,
    String key,
    String node,
    String error) {

  /** A message at an offset, as reads and acknowledgements name it. */
  record Entry(long offset, String value) {
    static Entry of(@Nullable Object pair) {
      List<?> parts = (List<?>) requireNonNull(pair);
      return new Entry(((Number) parts.get(0)).longValue(), (String) parts.get(1));
    }

    Object json() {
      return Arrays.asList(offset, value);
    }
  }

  boolean is(String name, String outcome) {
    return f.equals(name) && type.equals(outcome);
  }

  boolean ok(String name) {
    return is(name, "ok");
  }

  boolean ofNemesis() {
    return process.equals("nemesis");
  }

  /** Returns whether the line reports a stage of a fault. */
  boolean ofFault() {
    return ofNemesis() && field("stage") != null;
  }

  boolean ofLogReading() {
    return f.equals("read-log");
  }

  @Nullable Object field(String name) {
    return value instanceof Map<?, ?> fields ? fields.get(name) : null;
  }

  Object part(int position) {
    return ((List<?>) requireNonNull(value)).get(position);
  }

  long number() {
    return ((Number) requireNonNull(value)).longValue();
  }

  /** Returns whether the value is a list of messages that were read. */
  boolean delivers() {
    return type.equals("ok") && Set.of("poll", "drain", "review", "pop").contains(f);
  }

  List<Entry> entries() {
    return ((List<?>) requireNonNull(value)).stream().map(Entry::of).toList();
  }

  Line with(@Nullable Object other) {
    return new Line(time, process, type, f, other, key, node, error);
  }

  Line withEntries(List<Entry> entries) {
    return with(entries.stream().map(Entry::json).toList());
  }

  Line failed(Object invoked, String why) {
    return new Line(time, process, "fail", f, invoked, key, node, why);
  }

  Line at(long nanos) {
    return new Line(nanos, process, type, f, value, key, node, error);
  }
}
