package org.ordeal.junit;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;
import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;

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
 * <p>The cluster of a class serves all its methods and nested classes, and is healed after each;
 * that of a method ends with it.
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
    ExtensionContext owner = owner(context).orElseThrow(OrdealExtension::undeclared);
    return owner
        .getStore(NAMESPACE)
        .getOrComputeIfAbsent(
            owner.getUniqueId(),
            key -> new ClusterBuilder(declared(context)).start(),
            TestCluster.class);
  }

  /**
   * Returns the innermost method or class with a {@link Cluster}. Its id is the key of the cluster,
   * since a store also finds what the stores of its parents have.
   */
  private static Optional<ExtensionContext> owner(ExtensionContext context) {
    return findAnnotation(context.getElement(), Cluster.class).isPresent()
        ? Optional.of(context)
        : context.getParent().flatMap(OrdealExtension::owner);
  }

  private static TestRun run(ExtensionContext context) {
    Faults faults =
        findAnnotation(context.getElement(), Faults.class)
            .orElseThrow(
                () -> new ParameterResolutionException("A method with a TestRun needs @Faults."));
    TestRun run =
        TestRun.carryOut(Harness.find(), () -> declared(context), faults, AnnotationSpec.store());
    // The form that Jenkins and others take for a file attached to a test.
    System.out.println("[[ATTACHMENT|" + run.report() + "]]");
    return run;
  }

  private static Cluster declared(ExtensionContext context) {
    return owner(context)
        .flatMap(owner -> findAnnotation(owner.getElement(), Cluster.class))
        .orElseThrow(OrdealExtension::undeclared);
  }

  private static ParameterResolutionException undeclared() {
    return new ParameterResolutionException(
        "Neither the method nor its class says on which @Cluster it runs.");
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    Method test = context.getRequiredTestMethod();
    if (isAnnotated(test, Faults.class)
        && !Arrays.asList(test.getParameterTypes()).contains(TestRun.class)) {
      throw new ExtensionConfigurationException(
          "@Faults injects nothing without a parameter TestRun. To break a TestCluster, call its methods.");
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    ExtensionContext owner = owner(context).orElse(context);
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
