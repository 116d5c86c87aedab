package org.ordeal.gate;

/**
 * The result of a key that limits a figure, such as {@code unavailability}.
 *
 * @param key of the policy
 * @param standing {@code KEPT}, {@code SKIPPED}, {@code UNDECIDED} or {@code BROKEN}
 * @param message what was asked for, and what was found
 */
public record RuleCheck(String key, Standing standing, String message) {}
