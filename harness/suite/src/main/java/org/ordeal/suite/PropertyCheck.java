package org.ordeal.suite;

import com.google.common.base.Suppliers;
import java.util.Optional;
import java.util.function.Supplier;
import org.ordeal.cluster.Systems;
import org.ordeal.model.failure.UsageException;
import org.ordeal.runner.plan.BuildKeys;

/**
 * Refuses a user's property that a build would ignore. It reads the build only when it is first
 * asked, and downloads no release. Thread-safe.
 */
public final class PropertyCheck {

  private final Supplier<BuildKeys> keys;

  public PropertyCheck(String system) {
    keys =
        Suppliers.memoize(
            () ->
                BuildKeys.of(
                    Systems.outline(system).orElseGet(() -> Systems.resolve(system, _ -> {}))));
  }

  /** Returns whether the build has the key, and can parse the value. */
  public boolean accepts(String key, String value) {
    return keys.get().refusal(key, value).isEmpty();
  }

  /** Throws a {@link UsageException} if the build lacks the key, or cannot parse the value. */
  public void require(String key, String value) {
    Optional<String> refusal = keys.get().refusal(key.strip(), value.strip());
    if (refusal.isPresent()) {
      throw new UsageException(refusal.get());
    }
  }
}
