package org.ordeal.simulation.hooks;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a method of the JDK begin with a call of this hook, and return its result, if a guard
 * holds. The hook gets the receiver and the arguments.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.CLASS)
public @interface Diverts {
  /** Returns the method, such as {@code java/lang/System.nanoTime}. */
  String value();

  /** Returns the name of a method of {@link Guards}, which gets the first arguments of the hook. */
  String when() default "inTrial";
}
