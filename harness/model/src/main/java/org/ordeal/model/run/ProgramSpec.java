package org.ordeal.model.run;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.failure.UsageException;

/**
 * The user's application. Its instances are the last client nodes. Constructors throw {@link
 * UsageException} for a part that is wrong. Immutable.
 *
 * @param topics created before it starts, each as {@code NAME} or {@code NAME:TYPE}
 * @param samples file of messages that Ordeal sends to it
 * @param accepted finds the key of accepted work in a line of its output
 * @param processed finds the key of a finished message in a line of its output
 * @param check shell command that ends with 0 if the application's data is right
 * @param unread topics that have no consumer in this test
 */
@JsonInclude(NON_NULL)
public record ProgramSpec(
    List<ServiceSpec> services,
    List<String> topics,
    @Nullable String samples,
    @Nullable String accepted,
    @Nullable String processed,
    @Nullable String check,
    List<String> unread) {

  /**
   * One named program.
   *
   * @param instances 1 to 16
   * @param driver whether it only makes traffic, and no event ends it
   * @param nameServer loopback addresses that it dials, separated by {@code ;}
   * @param stop shell command in place of SIGTERM, for a service that is no child of its command
   * @param kill the same for SIGKILL
   */
  @JsonInclude(NON_NULL)
  public record ServiceSpec(
      String name,
      List<String> command,
      Integer instances,
      boolean driver,
      @Nullable String nameServer,
      @Nullable String stop,
      @Nullable String kill) {
    public ServiceSpec {
      command = listed(command);
      instances = Objects.requireNonNullElse(instances, 1);
      require(name != null && name.matches("[\\w-]+"), "A service needs a name of one word.");
      require(
          !command.isEmpty() && instances >= 1 && instances <= 16,
          "A program needs a command after --, and 1 to 16 --instances.");
      require((stop == null) == (kill == null), "Give a service both stop and kill, or neither.");
      require(
          nameServer == null
              || nameServer.matches("((localhost|127(\\.\\d{1,3}){3}):[1-9]\\d{0,4}(;|$))+"),
          "nameServer takes loopback addresses, such as 127.0.0.1:9876.");
    }

    private ServiceSpec hidden() {
      return new ServiceSpec(
          name, shown(command), instances, driver, nameServer, shown(stop), shown(kill));
    }
  }

  public ProgramSpec {
    services = listed(services);
    topics = listed(topics);
    unread = listed(unread);
    require(
        !services.stream().allMatch(ServiceSpec::driver),
        "A program needs a command after --, or a service that is no driver.");
    require(
        services.stream().map(ServiceSpec::name).distinct().count() == services.size(),
        "Two services have the same name.");
    require(
        topics.stream()
            .allMatch(one -> one.matches("[\\w%|-]{1,127}(:(NORMAL|FIFO|DELAY|TRANSACTION))?")),
        "--topic takes a name of letters, digits, - and _, and may add :FIFO, :DELAY or :TRANSACTION.");
    requireKey("--accepted", accepted);
    requireKey("--processed", processed);
    require(check == null || !check.isBlank(), "--check needs a command.");
    require(processed != null || accepted == null, "--accepted needs --processed.");
  }

  /** Reads a file's fields, where a command and its instances are the service {@code program}. */
  @JsonCreator
  static ProgramSpec read(
      @JsonProperty("command") @Nullable List<String> command,
      @JsonProperty("instances") @Nullable Integer instances,
      @JsonProperty("services") @Nullable List<ServiceSpec> services,
      @JsonProperty("topics") List<String> topics,
      @JsonProperty("samples") @Nullable String samples,
      @JsonProperty("accepted") @Nullable String accepted,
      @JsonProperty("processed") @Nullable String processed,
      @JsonProperty("check") @Nullable String check,
      @JsonProperty("unread") List<String> unread) {
    List<ServiceSpec> all = new ArrayList<>(listed(services));
    if (command != null || instances != null) {
      int count = Objects.requireNonNullElse(instances, 1);
      all.add(new ServiceSpec("program", listed(command), count, false, null, null, null));
    }
    return new ProgramSpec(all, topics, samples, accepted, processed, check, unread);
  }

  /** Returns the service of each client node in order. One more node sends the samples. */
  public List<ServiceSpec> nodes() {
    return services.stream()
        .flatMap(one -> Collections.nCopies(one.instances, one).stream())
        .toList();
  }

  /**
   * Returns how often an event kills each instance. The second kill comes while its sends fail;
   * only accepted keys or a check can show what that loses.
   */
  public int kills() {
    return accepted == null && check == null ? 1 : 2;
  }

  /** Returns the number of its client nodes. */
  public int nodeCount() {
    return nodes().size() + (samples == null ? 0 : 1);
  }

  /** Returns the same program without the secrets in its commands. */
  public ProgramSpec hidden() {
    List<ServiceSpec> all = services.stream().map(ServiceSpec::hidden).toList();
    return new ProgramSpec(all, topics, samples, accepted, processed, shown(check), unread);
  }

  private static List<String> shown(List<String> command) {
    List<String> shown = Secrets.hidden(Stream.concat(Stream.of("--"), command.stream()).toList());
    return shown.subList(1, shown.size());
  }

  /** A shell command can hold a password in any form, so none of it is stored. */
  private static @Nullable String shown(@Nullable String script) {
    return script == null ? null : Secrets.HIDDEN;
  }

  private static <T> List<T> listed(@Nullable List<T> given) {
    return given == null ? List.of() : List.copyOf(given);
  }

  private static void requireKey(String option, @Nullable String regex) {
    try {
      Pattern line = Pattern.compile(Objects.requireNonNullElse(regex, "()"));
      require(
          line.matcher("").groupCount() > 0,
          option + " needs parentheses around the key, as in 'shipped (\\S+)'.");
      require(
          line.namedGroups().isEmpty() || line.namedGroups().containsKey("key"),
          option + " has named parts, so it must name the key too: (?<key>\\S+).");
    } catch (PatternSyntaxException wrong) {
      throw new UsageException(
          "%s is no regular expression: %s.".formatted(option, wrong.getDescription()), wrong);
    }
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new UsageException(otherwise);
    }
  }
}
