package org.ordeal.reports.html;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.google.common.hash.Hashing;
import io.pebbletemplates.pebble.extension.AbstractExtension;
import io.pebbletemplates.pebble.extension.Filter;
import io.pebbletemplates.pebble.template.EvaluationContext;
import io.pebbletemplates.pebble.template.PebbleTemplate;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.text.StableJson;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/**
 * The filters of templates beside Pebble's own: those of {@link Figures}, with {@code nanos},
 * {@code millis} and {@code seconds} for lengths of time, and some for lists and maps.
 */
final class Filters extends AbstractExtension {

  private static final ObjectMapper JSON = StableJson.mapper().build();

  /** A filter of at most one argument. */
  @SuppressWarnings("unchecked") // a template that gives it something else fails
  private record Simple<T, A>(BiFunction<T, A, Object> function) implements Filter {
    @Override
    public @Nullable List<String> getArgumentNames() {
      return null;
    }

    @Override
    public Object apply(
        Object input,
        Map<String, Object> arguments,
        PebbleTemplate self,
        EvaluationContext context,
        int line) {
      return function.apply((T) input, (A) arguments.get("0"));
    }
  }

  private static <T> Filter of(Function<T, Object> function) {
    return new Simple<T, Object>((input, _) -> function.apply(input));
  }

  @Override
  public Map<String, Filter> getFilters() {
    Map<String, Filter> filters = new HashMap<>();
    filters.put("count", of((Number count) -> Figures.count(Math.round(count.doubleValue()))));
    filters.put("counts", of(Figures::counts));
    filters.put("brief", of((Number value) -> Figures.brief(value.doubleValue())));
    filters.put("percent", of((Number share) -> Figures.percent(share.doubleValue())));
    filters.put("fixed", of((Double value) -> String.format(Locale.ROOT, "%.3f", value)));
    filters.put("at", of(Figures::at));
    filters.put("nanos", of((Number time) -> Figures.duration(time.doubleValue())));
    filters.put("millis", of((Number time) -> Figures.duration(time.doubleValue() * 1e6)));
    filters.put("seconds", of((Number time) -> Figures.duration(time.doubleValue() * 1e9)));
    filters.put("word", of(Figures::verdict));
    filters.put("tone", of(Figures::tone));
    filters.put("link", of(Filters::link));
    filters.put("digest", of(Filters::digest));
    filters.put("json", of(value -> value instanceof String ? value : json(value)));
    filters.put("sorted", of((Map<?, ?> map) -> new TreeMap<>(map)));
    filters.put(
        "cut",
        new Simple<Object, Long>(
            (text, max) -> Figures.brief(String.valueOf(text), max.intValue())));
    filters.put("limit", new Simple<>(Filters::limit));
    filters.put("groupBy", new Simple<>(Filters::groupBy));
    filters.put("where", new Simple<>(Filters::where));
    return filters;
  }

  /** Returns the first elements of a list, or the first entries of a map. */
  private static List<?> limit(Object all, long max) {
    return (all instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>) all)
        .stream().limit(max).toList();
  }

  /** Groups elements by a property, in the order in which its values come. */
  private static Map<Object, List<Object>> groupBy(List<Object> all, String property) {
    return all.stream()
        .collect(groupingBy(one -> property(one, property), LinkedHashMap::new, toList()));
  }

  /** Returns the elements for which a condition holds, such as {@code outcome=BROKEN}. */
  private static List<Object> where(List<Object> all, String condition) {
    String name = condition.substring(0, condition.indexOf('='));
    return all.stream()
        .filter(one -> condition.equalsIgnoreCase(name + "=" + property(one, name)))
        .toList();
  }

  private static Object property(Object of, String name) {
    try {
      Method accessor = of.getClass().getMethod(name);
      accessor.setAccessible(true);
      return accessor.invoke(of);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("cannot read " + name + " of " + of.getClass(), e);
    }
  }

  /** Returns a relative link to a path; anything that could lead elsewhere is bent to stay here. */
  static String link(String path) {
    try {
      return "./"
          + new URI(null, null, "/" + path.replace('\\', '/'), null).getRawPath().substring(1);
    } catch (URISyntaxException e) {
      return "#";
    }
  }

  /** Returns the SHA-256 of a text as a content security policy names it. */
  private static String digest(String text) {
    byte[] hash = Hashing.sha256().hashString(text, StandardCharsets.UTF_8).asBytes();
    return Base64.getEncoder().encodeToString(hash);
  }

  static String json(@Nullable Object data) {
    try {
      return JSON.writeValueAsString(data);
    } catch (JacksonException e) {
      throw new UncheckedIOException("cannot write a page's data as JSON", StableJson.checked(e));
    }
  }
}
