package org.ordeal.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The cluster that tests run on. On a method or a nested class it replaces that of the enclosing
 * class. It can be part of an annotation of your own.
 *
 * <p>An attribute that is not set comes from the files of {@link #like}, or else has its default.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(OrdealExtension.class)
public @interface Cluster {

  /**
   * Your property files, or their folder, as {@code --like} takes them; relative to the directory
   * in which the tests run. They give the topology, the size and the settings.
   */
  String[] like() default {};

  /**
   * System under test, as {@code --system} takes it. Default: {@code reference}. Property {@code
   * ordeal.system}.
   */
  String system() default "";

  /** Topology, as {@code --topology} takes it. Default: {@code dledger}. */
  String topology() default "";

  /** {@code sync} or {@code async}. Default: {@code sync}. */
  String flush() default "";

  /** Brokers in each group; 0 for what the topology needs. */
  int nodes() default 0;

  /** Broker groups. Default: 1. */
  int groups() default 0;

  /** NameServers. Default: 3. */
  int nameServers() default 0;

  /** Apache's proxies in front of the brokers, for gRPC clients. */
  int proxies() default 0;

  /**
   * For a {@link TestRun}: {@code process} or {@code container}. Property {@code ordeal.runtime}.
   */
  String runtime() default "process";

  /** Broker properties beyond those of the topology, as {@code key=value}. */
  String[] properties() default {};
}
