package org.ordeal.simulation.kernel;

/**
 * Keys for {@link Dice}. A key is made of what a change of the program leaves alone: names and
 * addresses, and never a line number or a count over the whole trial.
 */
public final class Keys {

  private static final StackWalker CLASSES =
      StackWalker.getInstance(StackWalker.Option.DROP_METHOD_INFO);

  private Keys() {}

  /** Combines two keys, with the finalizer of SplitMix64 (Steele, Lea and Flood, OOPSLA 2014). */
  public static long of(long first, long second) {
    long hash = (first + 1) * 0x9e3779b97f4a7c15L + second;
    hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
    hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
    return hash ^ (hash >>> 31);
  }

  public static long of(String name) {
    return of(name.hashCode(), name.length());
  }

  /** Returns the key of a name without its digits, which all threads of a pool have in common. */
  public static long withoutDigits(String name) {
    long hash = 0;
    for (int i = 0; i < name.length(); i++) {
      char letter = name.charAt(i);
      if (letter < '0' || letter > '9') {
        hash = 31 * hash + letter;
      }
    }
    return hash;
  }

  /** Returns the key of the innermost class on the stack that belongs to the program. */
  public static long ofCaller() {
    return CLASSES.walk(
        frames ->
            frames
                .map(StackWalker.StackFrame::getClassName)
                .filter(Keys::isOfProgram)
                .findFirst()
                .map(Keys::withoutDigits)
                .orElse(0L));
  }

  private static boolean isOfProgram(String type) {
    return !type.startsWith("java.")
        && !type.startsWith("jdk.")
        && !type.startsWith("org.ordeal.simulation.");
  }
}
