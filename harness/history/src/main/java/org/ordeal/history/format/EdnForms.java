package org.ordeal.history.format;

import clojure.java.api.Clojure;
import clojure.lang.AFn;
import clojure.lang.BigInt;
import clojure.lang.IFn;
import clojure.lang.Keyword;
import clojure.lang.RT;
import clojure.lang.Symbol;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.format.ExactNumbers.NotKept;

/**
 * Reads EDN with {@code clojure.edn}, which evaluates nothing, and converts it to plain data.
 *
 * <p>Keywords, symbols, characters, ratios and map keys become strings. Sets become lists, in an
 * order that depends on their elements alone. Tags and metadata are dropped.
 *
 * <p>The first use starts the Clojure runtime, which takes about a second. Thread-safe.
 */
final class EdnForms {

  private static final int MAX_DEPTH = 200;

  private static final IFn READ = Clojure.var("clojure.edn", "read");
  private static final IFn IDENTITY = Clojure.var("clojure.core", "identity");

  private static final IFn DROP_TAG =
      new AFn() {
        @Override
        public Object invoke(Object tag, Object value) {
          return value;
        }
      };

  private static final Object OPTIONS =
      RT.map(
          Keyword.intern("default"),
          DROP_TAG,
          Keyword.intern("readers"),
          RT.map(Symbol.intern("inst"), IDENTITY, Symbol.intern("uuid"), IDENTITY));

  private EdnForms() {}

  /**
   * Reads the next form.
   *
   * @throws HistoryFormatException if it is incomplete or no EDN, or cannot be converted exactly
   */
  static @Nullable Object read(EdnInput input) throws IOException {
    try {
      return plain(READ.invoke(OPTIONS, input), 0, input);
    } catch (HistoryFormatException e) {
      throw e;
    } catch (NotKept e) {
      throw input.error(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      throw input.error("not EDN: " + CanonicalText.brief(String.valueOf(e.getMessage())));
    } catch (StackOverflowError e) {
      // Clojure's reader is recursive and has no limit of its own.
      throw tooDeep(input);
    }
  }

  private static @Nullable Object plain(@Nullable Object form, int depth, EdnInput input)
      throws NotKept {
    if (depth > MAX_DEPTH) {
      throw tooDeep(input);
    }
    if (form instanceof Map<?, ?> entries) {
      Map<String, @Nullable Object> map = new LinkedHashMap<>();
      for (Map.Entry<?, ?> entry : entries.entrySet()) {
        String key = CanonicalText.name(plain(entry.getKey(), depth + 1, input));
        if (map.containsKey(key)) {
          throw input.error("the map has the key " + CanonicalText.brief(key) + " twice");
        }
        map.put(key, plain(entry.getValue(), depth + 1, input));
      }
      return map;
    }
    if (form instanceof Collection<?> elements) {
      List<@Nullable Object> list = new ArrayList<>();
      for (Object element : elements) {
        list.add(plain(element, depth + 1, input));
      }
      return form instanceof Set<?> ? CanonicalText.sorted(list) : list;
    }
    if (form instanceof BigInt number) {
      return ExactNumbers.integer(number.toBigInteger());
    }
    if (form instanceof BigDecimal number) {
      return ExactNumbers.decimal(number.toString());
    }
    if (form instanceof Double number) {
      return number + 0.0; // -0.0 equals 0.0 in Clojure, but not as a Double
    }
    if (form == null || form instanceof Long || form instanceof Boolean) {
      return form;
    }
    return (form instanceof Keyword keyword ? keyword.sym : form).toString();
  }

  private static HistoryFormatException tooDeep(EdnInput input) {
    return input.error("nested deeper than " + MAX_DEPTH + " levels");
  }
}
