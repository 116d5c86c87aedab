package org.ordeal.simulation.hooks;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Replaces the JDK's own calls of a method by calls of this hook; so a native method can have one.
 * The hook gets the receiver and the arguments.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.CLASS)
public @interface Intercepts {
  /** Returns the method, such as {@code java/lang/System.nanoTime}. */
  String value();

  /** Returns beginnings of the callers, as {@code a/b/Type.method}; none for all. */
  String[] within() default {};
}
