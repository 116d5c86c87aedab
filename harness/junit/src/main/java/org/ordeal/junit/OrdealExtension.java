package org.ordeal.junit;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives test methods a running cluster or the outcome of a run; see {@link Cluster}.
 *
 * <p>The cluster of a class serves all its methods, and is healed after each; that of a method ends
 * with it.
 */
public final class OrdealExtension
    implements ParameterResolver, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

  private static final Namespace NAMESPACE = Namespace.create(OrdealExtension.class);

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == TestRun.class || type == TestCluster.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestRun.class ? run(context) : cluster(context);
  }

  private static TestCluster cluster(ExtensionContext context) {
    ExtensionContext owner = owner(context);
    return owner
        .getStore(NAMESPACE)
        .getOrComputeIfAbsent(
            owner.getUniqueId(),
            key -> new ClusterBuilder(declared(context)).start(),
            TestCluster.class);
  }

  /**
   * Returns the method if it has a {@link Cluster} of its own, else its class. Its id is the key of
   * the cluster, since a store also finds what the stores of its parents have.
   */
  private static ExtensionContext owner(ExtensionContext context) {
    ExtensionContext owner = context;
    if (!annotated(context.getElement()).isPresent()) {
      while (owner.getElement().filter(Method.class::isInstance).isPresent()) {
        owner = owner.getParent().get();
      }
    }
    return owner;
  }

  private static TestRun run(ExtensionContext context) {
    Faults faults =
        context
            .getElement()
            .map(element -> element.getAnnotation(Faults.class))
            .orElseThrow(
                () -> new ParameterResolutionException("A method with a TestRun needs @Faults."));
    TestRun run =
        TestRun.carryOut(Harness.find(), () -> declared(context), faults, AnnotationSpec.store());
    // The form that Jenkins and others take for a file attached to a test.
    System.out.println("[[ATTACHMENT|" + run.report() + "]]");
    return run;
  }

  private static Optional<Cluster> annotated(Optional<? extends AnnotatedElement> element) {
    return element.map(present -> present.getAnnotation(Cluster.class));
  }

  private static Cluster declared(ExtensionContext context) {
    Optional<Cluster> own = annotated(context.getElement());
    return (own.isPresent() ? own : annotated(context.getTestClass()))
        .orElseThrow(
            () ->
                new ParameterResolutionException(
                    "Neither the method nor its class says on which @Cluster it runs."));
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    Method test = context.getRequiredTestMethod();
    if (test.isAnnotationPresent(Faults.class)
        && !Arrays.asList(test.getParameterTypes()).contains(TestRun.class)) {
      throw new ExtensionConfigurationException(
          "@Faults injects nothing without a parameter TestRun. To break a TestCluster, call its methods.");
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    ExtensionContext owner = owner(context);
    if (owner.equals(context)) {
      close(context);
    } else {
      TestCluster shared = owner.getStore(NAMESPACE).get(owner.getUniqueId(), TestCluster.class);
      if (shared != null) {
        shared.reset();
      }
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    close(context);
  }

  private static void close(ExtensionContext owner) {
    TestCluster own = owner.getStore(NAMESPACE).remove(owner.getUniqueId(), TestCluster.class);
    if (own != null) {
      own.close();
    }
  }
}
