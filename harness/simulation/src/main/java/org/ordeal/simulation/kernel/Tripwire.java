package org.ordeal.simulation.kernel;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stops one thread of a process, once, before a lock, a compare-and-set or a look at the clock in
 * its program's own code. For a second it notes the places that threads pass, and then picks one of
 * them, so that a place which is passed once is as likely as a hot loop.
 */
public final class Tripwire {
  private static final long SURVEY_NANOS = 1_000_000_000L;

  /** After this time any place will do: no thread may pass the chosen place again. */
  private static final long PATIENCE_NANOS = 3 * SURVEY_NANOS;

  private static final long LOOK_NANOS = 10_000_000;

  /** Frames that tell two places apart; the first is often only a helper that reads the clock. */
  private static final int FRAMES = 3;

  private static final String SIMULATOR = "org.ordeal.simulation.";

  /** Much quicker than a stack trace, which few threads need. */
  private static final StackWalker CLASSES =
      StackWalker.getInstance(StackWalker.Option.DROP_METHOD_INFO);

  /**
   * After so many looks in vain it looks at every second place only, then every third, and so on.
   */
  private static final int MISSES_TO_SLOW_DOWN = 5_000;

  /** The fate of the thread. */
  public enum TripEffect {
    /** It gets an {@link OutOfMemoryError}. */
    ERROR,
    /** It stands still, with all locks that it holds, until {@link #remove}. */
    PAUSE
  }

  private final SimulatedProcess process;
  private final TripEffect effect;
  private final String within;
  private final String withinClass;
  private final Dice dice;
  private final long startNanos;
  private final List<String> places = new ArrayList<>();
  private @Nullable String chosen;
  private @Nullable String tripped;
  private boolean removed;
  private long passes;
  private long misses;

  /**
   * Sets a tripwire in a process, in place of any other. Only a simulated thread may call it.
   *
   * @param within the end of {@code package.Class.method} of a method that the thread must be in;
   *     empty for any
   */
  public Tripwire(SimulatedProcess process, TripEffect effect, String within, long seed) {
    this.process = process;
    this.effect = effect;
    this.within = within;
    this.withinClass = within.substring(0, Math.max(0, within.lastIndexOf('.')));
    this.dice = new Dice(seed);
    this.startNanos = SimulatedThread.caller().kernel.nanos();
    process.tripwire = this;
  }

  /** Is called by each thread at each place, whether or not its process has a tripwire. */
  public static void pass(SimulatedThread thread) {
    Tripwire wire = thread.process.tripwire;
    if (wire != null && thread.undisturbed == 0) {
      wire.meet(thread);
    }
  }

  private void meet(SimulatedThread thread) {
    if (++passes % (1 + misses / MISSES_TO_SLOW_DOWN) != 0) {
      return;
    }
    if (!CLASSES.walk(
        frames -> frames.anyMatch(frame -> frame.getClassName().endsWith(withinClass)))) {
      misses++;
      return;
    }
    misses = 0;
    List<StackTraceElement> frames =
        Arrays.stream(new Throwable().getStackTrace())
            .dropWhile(frame -> frame.getClassName().startsWith(SIMULATOR))
            .toList();
    if (frames.stream()
        .noneMatch(
            frame -> (frame.getClassName() + "." + frame.getMethodName()).endsWith(within))) {
      return;
    }
    // No memory runs out in the release of a lock.
    if (effect == TripEffect.ERROR && frames.getFirst().getMethodName().matches("unlock|release")) {
      return;
    }
    String place = String.join(" < ", frames.stream().limit(FRAMES).map(Tripwire::text).toList());
    long waitedNanos = thread.kernel.nanos() - startNanos;
    if (waitedNanos < SURVEY_NANOS) {
      if (!places.contains(place)) {
        places.add(place);
      }
      return;
    }
    if (chosen == null) {
      chosen =
          places.isEmpty()
              ? place
              : Collections.min(places, Comparator.comparingLong(this::rankOf));
    }
    if (place.equals(chosen) || waitedNanos >= PATIENCE_NANOS) {
      trip(thread, place);
    }
  }

  /** Ranks a place without its line numbers, so that another build gives the same choice. */
  private long rankOf(String place) {
    return dice.roll(Keys.withoutDigits(place), placesBefore(place));
  }

  /** Counts the places in the same methods that were met before a place. */
  private long placesBefore(String place) {
    return places.subList(0, places.indexOf(place)).stream()
        .filter(other -> Keys.withoutDigits(other) == Keys.withoutDigits(place))
        .count();
  }

  private static String text(StackTraceElement frame) {
    String type = frame.getClassName();
    return "%s.%s:%d"
        .formatted(
            type.substring(type.lastIndexOf('.') + 1),
            frame.getMethodName(),
            frame.getLineNumber());
  }

  private void trip(SimulatedThread thread, String place) {
    process.tripwire = null;
    tripped = "the thread %s at %s".formatted(thread.facade().getName(), place);
    if (effect == TripEffect.ERROR) {
      throw new OutOfMemoryError("injected by Ordeal");
    }
    while (!removed) {
      thread.delay(LOOK_NANOS);
    }
  }

  /** Returns the thread that it has stopped and the place, as a noun phrase; empty before. */
  public Optional<String> tripped() {
    return Optional.ofNullable(tripped);
  }

  /** Lets a paused thread go on, and stops no thread any more. */
  public void remove() {
    removed = true;
    if (equals(process.tripwire)) {
      process.tripwire = null;
    }
  }
}
