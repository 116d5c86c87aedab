package org.ordeal.detection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Joiner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.ordeal.cluster.systems.Digests;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;

/** Compiles the classes in which a mutant differs from the reference broker. */
public final class MutantBuild {

  /** Classes that edits may use; {@code Reached} counts how often the wrong code ran. */
  private static final String HELPERS = "test/java/org/ordeal/mutants";

  private MutantBuild() {}

  /**
   * Compiles a mutant.
   *
   * @param classPath the reference broker
   * @param target an empty directory for the sources ({@code src}) and the classes ({@code
   *     classes})
   * @return the directory to put before the class path
   * @throws UsageException where an edit does not fit in exactly one place, or does not compile
   */
  public static Path compile(Subject mutant, List<Path> classPath, Path target) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw new EnvironmentException("Mutants are compiled, and this Java has no compiler.");
    }
    Path classes = target.resolve("classes");
    try {
      Files.createDirectories(classes);
      List<Path> sources = edited(mutant, target.resolve("src"));
      try (Stream<Path> helpers = Files.list(Subjects.sources().resolve(HELPERS))) {
        helpers.filter(MutantBuild::isClass).forEach(sources::add);
      }
      List<String> arguments =
          new ArrayList<>(List.of("-proc:none", "-nowarn", "-g", "-parameters"));
      Collections.addAll(
          arguments, "-d", classes.toString(), "-cp", Joiner.on(':').join(classPath));
      sources.forEach(source -> arguments.add(source.toString()));
      var output = new ByteArrayOutputStream();
      if (compiler.run(null, output, output, arguments.toArray(String[]::new)) != 0) {
        throw new UsageException(
            "The mutant %s does not compile:%n%s".formatted(mutant.id(), output.toString(UTF_8)));
      }
      return classes;
    } catch (IOException unwritable) {
      throw new EnvironmentException(
          "The mutant %s cannot be compiled in %s: %s."
              .formatted(mutant.id(), target, unwritable.getMessage()),
          unwritable);
    }
  }

  /** Returns a digest of a mutant's own code: its edits, and the classes that these may use. */
  static String digest(Subject mutant) {
    Path helpers = Subjects.sources().resolve(HELPERS);
    return Digests.ofText(Documents.text(mutant) + Digests.ofClassPath(helpers.toString()));
  }

  private static boolean isClass(Path file) {
    String name = file.getFileName().toString();
    return name.endsWith(".java") && !name.endsWith("Test.java") && !name.startsWith("package-");
  }

  private static List<Path> edited(Subject mutant, Path target) throws IOException {
    Map<Path, String> texts = new HashMap<>();
    for (Subject.Edit edit : mutant.code().edits()) {
      Path original = source(mutant.id(), edit);
      texts.put(
          original,
          apply(mutant.id(), edit, texts.getOrDefault(original, Files.readString(original))));
    }
    Files.createDirectories(target);
    List<Path> sources = new ArrayList<>();
    for (Map.Entry<Path, String> text : texts.entrySet()) {
      sources.add(Files.writeString(target.resolve(text.getKey().getFileName()), text.getValue()));
    }
    return sources;
  }

  /**
   * Finds the file of an edit by its name alone, so that a mutant outlives a change of packages.
   */
  static Path source(String mutant, Subject.Edit edit) throws IOException {
    Path name = Path.of(edit.file()).getFileName();
    List<Path> sources = FileTree.files(Subjects.sources().resolve("main/java"));
    List<Path> found = sources.stream().filter(file -> file.endsWith(name)).toList();
    if (found.size() != 1) {
      throw new UsageException(
          "The mutant %s does not fit: the broker has %d files named %s, and it must have one."
              .formatted(mutant, found.size(), name));
    }
    return found.getFirst();
  }

  /** Applies an edit. White space counts as in Java: it may be wrapped in another way. */
  static String apply(String mutant, Subject.Edit edit, String text) {
    Pattern find =
        Pattern.compile(
            Arrays.stream(edit.find().strip().split("\\s+"))
                .map(Pattern::quote)
                .collect(joining("\\s+")));
    List<MatchResult> matches = find.matcher(text).results().toList();
    if (matches.size() != 1) {
      throw new UsageException(
          "The mutant %s does not fit: %s has this text %d times, and it must have it once:%n%s"
              .formatted(mutant, edit.file(), matches.size(), edit.find()));
    }
    MatchResult match = matches.getFirst();
    return text.substring(0, match.start()) + edit.replace().strip() + text.substring(match.end());
  }
}
