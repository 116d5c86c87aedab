package org.ordeal.simulation.kernel;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a native method whose body the patch writes. The body calls a private method or constructor
 * of the JDK, or reads or writes a private field. A receiver is the first parameter, and {@code
 * Object} or {@code Path} stands for a type that cannot be named.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.CLASS)
public @interface Reaches {
  /** Returns the member, such as {@code java/lang/Thread.start0}. */
  String value();
}
