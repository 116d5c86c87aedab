package org.ordeal.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/** Workload of one run and the faults that are injected meanwhile. */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@ExtendWith(OrdealExtension.class)
public @interface Faults {

  /** Faults as {@code --faults} takes them, {@code name} or {@code name:target}; empty for none. */
  String[] value() default {};

  /**
   * File with exact times and targets, in place of {@link #value} and {@link #time}; relative to
   * the directory in which the tests run. Empty for none.
   */
  String schedule() default "";

  /**
   * File with the whole run, such as the {@code spec.json} of a stored run, in place of {@link
   * Cluster} and all other attributes; relative like {@link #schedule}. Empty for none.
   */
  String spec() default "";

  /** Workload; {@code durability} tests only plain messages, and ends minutes sooner. */
  String workload() default "application";

  /** Duration of the load, such as {@code 30s}. Property {@code ordeal.time}. */
  String time() default "30s";

  /** Operations a second; 0 for the workload's own. */
  int rate() default 0;

  /** Client nodes; 0 for the workload's own. */
  int clients() default 0;

  /** Topics, 1 to 16; 0 for the workload's own. */
  int topics() default 0;

  /** Queues of each topic in each group, 1 to 16; 0 for the workload's own. */
  int queues() default 0;

  /** Length of a message's body; 0 for the workload's own. */
  int messageBytes() default 0;

  /**
   * Time that the cluster may take to recover, such as {@code 90s}; empty for that of {@code ordeal
   * run}.
   */
  String recovery() default "";

  /** Seed; 0 generates one, which the output tells. Property {@code ordeal.seed}. */
  long seed() default 0;

  /** Guarantee to test for: {@code documented}, {@code keeps} or {@code none}. */
  String require() default "documented";
}
