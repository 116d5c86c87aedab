package org.ordeal.cli.kubernetes;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.kubernetes.job.JobRun.Terminal;
import org.ordeal.kubernetes.job.Namespace;
import org.ordeal.kubernetes.job.PodMain;
import org.ordeal.kubernetes.job.PodTemplate;
import org.ordeal.model.failure.UsageException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of every command that can run as a Job. */
abstract class JobOptions {

  /** Options that mean something only on the user's machine. */
  private static final Set<String> LOCAL =
      Set.of("--context", "--pod-template", "--print", "--store", "--dir");

  @Spec(Spec.Target.MIXEE)
  CommandSpec command;

  @Spec private CommandSpec own;

  @Option(
      names = "--kubernetes",
      paramLabel = "NAMESPACE",
      description = "Run as a Job in this namespace, and bring the results back.")
  @Nullable String namespace;

  @Option(
      names = "--context",
      paramLabel = "NAME",
      description = "Context of the kubeconfig. Default: the current one.")
  @Nullable String context;

  @Option(
      names = "--pod-template",
      paramLabel = "FILE",
      description =
          "A Pod in YAML that is laid over Ordeal's pods: image and resources of the container 'ordeal', imagePullSecrets, nodeSelector. Default image: the variable ORDEAL_HARNESS_IMAGE.")
  private @Nullable Path templateFile;

  @Option(names = "--print", description = "Write the Job's manifests, and change nothing.")
  boolean print;

  /**
   * Returns whether the command runs in Kubernetes.
   *
   * @throws UsageException where it does not, and another of these options is given
   */
  public boolean asked() {
    if (namespace == null) {
      own.options().forEach(option -> refuse("needs --kubernetes NAMESPACE", option.longestName()));
    }
    return namespace != null;
  }

  /** Returns whether standard output must carry nothing but manifests. */
  public boolean prints() {
    return print;
  }

  Namespace open() {
    return Namespace.open(Objects.requireNonNull(namespace), context);
  }

  PodTemplate template() {
    return templateFile == null ? PodTemplate.NONE : PodTemplate.read(templateFile);
  }

  // No default: whoever owns such a name in a public registry would get the Job's rights.
  static String image(PodTemplate template) {
    return template
        .image()
        .or(() -> Optional.ofNullable(System.getenv("ORDEAL_HARNESS_IMAGE")))
        .orElseThrow(
            () ->
                new UsageException(
                    "--kubernetes needs Ordeal's image, in --pod-template or the variable ORDEAL_HARNESS_IMAGE. 'ordeal dev images' builds ordeal/harness; push it to a registry that the cluster reaches."));
  }

  void refuse(String reason, String... options) {
    ((Subcommand) command.userObject()).refuse(reason, options);
  }

  /**
   * Returns the user's command line as a pod must run it.
   *
   * @param without further options that are left out
   * @param files gets the files that options name, by their names in the pod
   */
  List<String> arguments(Set<String> without, Map<String, Path> files) {
    List<String> args = new ArrayList<>(List.of(command.name()));
    IdentityHashMap<ArgSpec, Iterator<String>> values = new IdentityHashMap<>();
    List<ArgSpec> all = new ArrayList<>(command.commandLine().getParseResult().matchedArgs());
    // An option whose default is a file.
    for (OptionSpec option : command.options()) {
      if (!all.contains(option)
          && option.getValue() instanceof Path file
          && Files.isRegularFile(file)) {
        all.add(option);
        values.put(option, List.of(file.toString()).iterator());
      }
    }
    for (ArgSpec given : all) {
      Iterator<String> rest =
          values.computeIfAbsent(given, _ -> given.originalStringValues().iterator());
      String name = given instanceof OptionSpec option ? option.longestName() : "";
      while (rest.hasNext() && !LOCAL.contains(name) && !without.contains(name)) {
        String value = rest.next();
        if (List.of(given.auxiliaryTypes()).contains(Path.class)) {
          if (print || !Files.isRegularFile(Path.of(value))) {
            throw new UsageException(
                "%s %s cannot be sent to a pod: %s."
                    .formatted(name, value, print ? "--print writes no files" : "it is no file"));
          }
          String there = files.size() + "/" + Path.of(value).getFileName();
          files.put(there, Path.of(value));
          value = PodMain.INPUT + "/" + there;
        }
        boolean flag = given.arity().max() == 0;
        args.add(name.isEmpty() ? value : flag ? name : name + "=" + value);
      }
    }
    return args;
  }

  Terminal terminal(Console console, boolean resultIsFinal) {
    var err = command.commandLine().getErr();
    return new Terminal(
        err::println,
        resultIsFinal ? console::result : err::println,
        console.interruption()::asked);
  }
}
