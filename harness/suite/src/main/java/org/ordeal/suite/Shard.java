package org.ordeal.suite;

import org.ordeal.model.failure.UsageException;

/**
 * One machine's share of numbered work.
 *
 * @param number from 1 to {@code of}
 * @param of number of machines
 */
public record Shard(int number, int of) {
  /** Throws a {@link UsageException} for a number that is out of range. */
  public Shard {
    if (number < 1 || number > of) {
      throw new UsageException(
          "--shard %d/%d names no shard: write 1/%d to %d/%d.".formatted(number, of, of, of, of));
    }
  }

  /** Reads {@code 2/4}; throws a {@link UsageException} for any other form. */
  public static Shard parse(String text) {
    if (!text.matches("\\d{1,9}/\\d{1,9}")) {
      throw new UsageException("--shard '%s' is invalid: write, for example, 2/4.".formatted(text));
    }
    String[] parts = text.split("/", -1);
    return new Shard(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
  }

  /** Returns whether a piece of work, numbered from 0, belongs to this share. */
  public boolean has(int work) {
    return work % of == number - 1;
  }
}
