package org.ordeal.detection;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.ordeal.cluster.SystemProvider;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.systems.Digests;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.FileTree;

/** {@code mutant:<name>}: the reference broker with a known bug, compiled from the source tree. */
public final class MutantProvider implements SystemProvider {

  @Override
  public String usage() {
    return "mutant:<name>";
  }

  @Override
  public String description() {
    return "the reference broker with a known bug, from a checkout";
  }

  @Override
  public List<String> known() {
    return Subjects.mutants().stream().map(name -> "mutant:" + name).toList();
  }

  @Override
  public SystemTraits traits(String name) {
    return SystemTraits.reference("the mutant %s of Ordeal's reference broker".formatted(name));
  }

  @Override
  public void checkExists(String argument) {
    var _ = Subjects.named(argument);
  }

  @Override
  public SystemUnderTest resolve(String argument, Consumer<String> progress) {
    Subject subject = Subjects.named(argument);
    SystemUnderTest original = new ReferenceProvider().resolve("", progress);
    if (subject.code().edits().isEmpty()) {
      return original;
    }
    String digest = Digests.ofText(original.digest() + MutantBuild.digest(subject));
    return new MutantSystem(
        "mutant:" + argument, digest, original, classes(subject, digest.substring(0, 16)));
  }

  private static Path builds() {
    return ReferenceProvider.home().resolve("reference-broker/target/mutants");
  }

  /** Returns the classes of this very build of a mutant; another process may make them as well. */
  private static Path classes(Subject subject, String digest) {
    Path builds = builds();
    try {
      return FileTree.cached(
          builds.resolve(subject.id() + "-" + digest),
          scratch -> MutantBuild.compile(subject, ReferenceProvider.classPath(), scratch));
    } catch (IOException unwritable) {
      throw new EnvironmentException(
          "Mutants cannot be compiled in %s: %s.".formatted(builds, unwritable.getMessage()),
          unwritable);
    }
  }
}
