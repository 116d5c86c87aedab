package org.ordeal.simulation.hooks;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Replaces the calls of a method in the classes of simulated programs by calls of this hook. The
 * owner {@code *} stands for any class.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.CLASS)
public @interface Replaces {
  /** Returns the method, such as {@code java/lang/System.nanoTime}. */
  String value();
}
