package org.ordeal.faults;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.NodeKind;

/**
 * The selectors that say whom a fault hits.
 *
 * <p>{@code one} and {@code leader} hit a single broker of the whole cluster; {@code minority} and
 * {@code majority} hit that share of every group, as a rack or a data centre that fails would.
 */
public final class Selection {

  private static final Duration LOOK = Duration.ofMillis(50);

  private static final List<TargetOption> OPTIONS =
      List.of(
          new TargetOption(FaultTarget.ONE, "a random broker"),
          new TargetOption(FaultTarget.LEADER, "the current leader of a random group"),
          new TargetOption(FaultTarget.MINORITY, "the largest minority of every group"),
          new TargetOption(FaultTarget.MAJORITY, "the smallest majority of every group"),
          new TargetOption(FaultTarget.ALL, "every broker", true),
          new TargetOption(FaultTarget.FOLLOWER, "a random broker that does not lead", true),
          new TargetOption(FaultTarget.FOLLOWERS, "every broker that does not lead", true),
          new TargetOption(FaultTarget.FORMER_LEADER, "the leader that another fault hit", true),
          new TargetOption(
              FaultTarget.OTHERS,
              "every member of the groups that another fault hit, but not those that it hit; a kill ends the leader last",
              true),
          new TargetOption(FaultTarget.ANOTHER, "a random one of 'others'", true),
          new TargetOption(
              FaultTarget.NEW_LEADER,
              "the broker that leads instead of those that another fault hit",
              true),
          new TargetOption(FaultTarget.NAMESERVER, "a random NameServer", true),
          new TargetOption(FaultTarget.NAMESERVERS, "every NameServer", true),
          new TargetOption(
              FaultTarget.CONTROLLER_LEADER,
              "the leading controller, or the NameServer that it runs in",
              true),
          new TargetOption(
              FaultTarget.LEADERS,
              "the leader of a group and the leading controller, together",
              true),
          new TargetOption(FaultTarget.PROXY, "a random proxy (--proxies)", true),
          new TargetOption(FaultTarget.PROXIES, "every proxy", true),
          new TargetOption(FaultTarget.CLIENT, "a random client node", true),
          new TargetOption(FaultTarget.CLIENTS, "every client node", true));

  private Selection() {}

  /** Every selector. */
  public static List<TargetOption> options() {
    return OPTIONS;
  }

  /** The selectors of nodes of one kind. */
  public static List<TargetOption> options(NodeKind kind) {
    return OPTIONS.stream().filter(option -> option.target().kind() == kind).toList();
  }

  /** Some of the selectors, in the order of {@link #options()}. */
  public static List<TargetOption> options(FaultTarget... some) {
    return OPTIONS.stream().filter(option -> List.of(some).contains(option.target())).toList();
  }

  /** Returns why a selector selects nobody, as a sentence; empty where it selects somebody. */
  public static Optional<String> refusal(List<PlannedNode> members, FaultTarget target) {
    if (OPTIONS.stream().noneMatch(known -> known.target() == target)) {
      return Optional.of(unknown(target, OPTIONS));
    }
    List<PlannedNode> candidates = of(members, target.kind());
    if (candidates.isEmpty()) {
      return Optional.of(
          "The target %s selects nobody: the cluster has no %s."
              .formatted(target, target.kind().describe()));
    }
    int minimum =
        switch (target) {
          case MINORITY -> 3;
          case FOLLOWER, FOLLOWERS, FORMER_LEADER, NEW_LEADER, OTHERS, ANOTHER -> 2;
          default -> 1;
        };
    return smallGroup(members, minimum, "The target " + target);
  }

  /**
   * Returns a refusal if a group has too few brokers.
   *
   * @param subject the beginning of its message: the fault or target that needs more
   */
  public static Optional<String> smallGroup(List<PlannedNode> members, int min, String subject) {

    return groups(members).entrySet().stream()
        .filter(group -> group.getValue().size() < min)
        .map(
            group ->
                "%s needs groups of at least %d brokers; %s has %d."
                    .formatted(subject, min, group.getKey(), group.getValue().size()))
        .findFirst();
  }

  /** Sentence for a target that a fault does not know. */
  public static String unknown(FaultTarget target, List<TargetOption> known) {
    return "There is no target '%s'; there are %s."
        .formatted(
            target,
            String.join(", ", known.stream().map(option -> option.target().toString()).toList()));
  }

  /** Chooses nodes; empty where the moment decides, as for {@code leader}. */
  public static List<String> choose(
      List<PlannedNode> members, FaultTarget target, RandomGenerator random) {
    List<PlannedNode> candidates = of(members, target.kind());
    return switch (target) {
      case ONE, NAMESERVER, PROXY, CLIENT ->
          List.of(candidates.get(random.nextInt(candidates.size())).name());
      case LEADER, FOLLOWER, OTHERS, ANOTHER, NEW_LEADER, CONTROLLER_LEADER, LEADERS -> List.of();
      case FOLLOWERS, FORMER_LEADER -> List.of();
      case LAST_GROUP -> lastGroup(members);
      case MINORITY -> share(members, random, size -> (size - 1) / 2);
      case MAJORITY -> share(members, random, size -> size / 2 + 1);
      case ALL, NAMESERVERS, PROXIES, CLIENTS ->
          candidates.stream().map(PlannedNode::name).toList();
      default -> throw new IllegalArgumentException(unknown(target, OPTIONS));
    };
  }

  /**
   * The nodes that a request means, now: those it names, or else those that its target selects.
   *
   * @throws FaultException where it wants a leader and there is none for a while
   * @throws IllegalArgumentException with a sentence, where a name or the target is unknown
   */
  public static List<String> resolve(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    if (!request.nodes().isEmpty()) {
      request.nodes().forEach(environment::target);
      return request.nodes();
    }
    List<PlannedNode> members = members(environment);
    Optional<String> refusal = refusal(members, request.target());
    if (refusal.isPresent()) {
      throw new IllegalArgumentException(refusal.get());
    }
    Random random = new Random(request.seed());
    return switch (request.target()) {
      case LEADER -> List.of(leader(environment, random));
      case FOLLOWER -> List.of(follower(environment, members, random));
      case FOLLOWERS -> {
        List<String> brokers = new ArrayList<>(choose(members, FaultTarget.ALL, random));
        for (String group : groups(members).keySet()) {
          brokers.remove(leaderOf(environment, group));
        }
        yield brokers;
      }
      case FORMER_LEADER -> List.of(hitBroker(members, request).name());
      case OTHERS -> others(members, request);
      case ANOTHER -> {
        List<String> others = others(members, request);
        yield List.of(others.get(random.nextInt(others.size())));
      }
      case NEW_LEADER -> List.of(newLeader(environment, members, request));
      case CONTROLLER_LEADER -> List.of(controllerLeader(environment));
      case LEADERS -> List.of(leader(environment, random), controllerLeader(environment));
      default -> choose(members, request.target(), random);
    };
  }

  /**
   * Returns a random follower of a leader of the moment.
   *
   * @throws FaultException if there is no leader for a while
   */
  public static String follower(
      FaultEnvironment environment, List<PlannedNode> members, RandomGenerator random)
      throws FaultException, InterruptedException {
    String leader = leader(environment, random);
    String group = environment.target(leader).member().group();
    List<PlannedNode> followers =
        groups(members).getOrDefault(group, List.of()).stream()
            .filter(member -> !member.name().equals(leader))
            .toList();
    return followers.get(random.nextInt(followers.size())).name();
  }

  private static List<String> others(List<PlannedNode> members, InjectionRequest request)
      throws FaultException {
    List<String> others =
        groups(members).values().stream()
            .map(group -> group.stream().map(PlannedNode::name).toList())
            .filter(names -> !Collections.disjoint(names, request.hitByOthers()))
            .flatMap(List::stream)
            .filter(name -> !request.hitByOthers().contains(name))
            .toList();
    if (others.isEmpty()) {
      throw new FaultException(
          "The target %s selects nobody: no other fault has hit a part of a group yet."
              .formatted(request.target()));
    }
    return others;
  }

  private static PlannedNode hitBroker(List<PlannedNode> members, InjectionRequest request)
      throws FaultException {
    return of(members, NodeKind.BROKER).stream()
        .filter(broker -> request.hitByOthers().contains(broker.name()))
        .findFirst()
        .orElseThrow(
            () ->
                new FaultException(
                    "The target %s selects nobody: no other fault has hit a broker yet."
                        .formatted(request.target())));
  }

  private static String newLeader(
      FaultEnvironment environment, List<PlannedNode> members, InjectionRequest request)
      throws FaultException, InterruptedException {
    String group = hitBroker(members, request).group();
    return await(
        environment,
        () -> environment.leader(group).filter(name -> !request.hitByOthers().contains(name)),
        "No broker of %s took the place of %s"
            .formatted(group, String.join(", ", request.hitByOthers())));
  }

  private static String controllerLeader(FaultEnvironment environment)
      throws FaultException, InterruptedException {
    return await(environment, environment::controllerLeader, "No controller claimed to lead");
  }

  /** The leader of a random group; waits a while for there to be one. */
  public static String leader(FaultEnvironment environment, RandomGenerator random)
      throws FaultException, InterruptedException {
    List<String> groups = new ArrayList<>(groups(members(environment)).keySet());
    return leaderOf(environment, groups.get(random.nextInt(groups.size())));
  }

  /**
   * The leader of a group; waits a while for there to be one.
   *
   * @throws FaultException where there is none for so long
   */
  public static String leaderOf(FaultEnvironment environment, String group)
      throws FaultException, InterruptedException {
    return await(
        environment,
        () -> environment.leader(group),
        "The group %s has no leader: no broker claimed to lead it".formatted(group));
  }

  /**
   * Waits for the leader of a group that a fault has let go.
   *
   * @throws NotRecoveredException where there is none for a while: the system has failed
   */
  public static String recoveredLeaderOf(FaultEnvironment environment, String group)
      throws NotRecoveredException, InterruptedException {
    try {
      return leaderOf(environment, group);
    } catch (FaultException leaderless) {
      throw new NotRecoveredException(List.of(group), String.valueOf(leaderless.getMessage()));
    }
  }

  /** A question to the cluster, which may have no answer yet. */
  @FunctionalInterface
  public interface PendingQuery<T> {
    Optional<T> ask() throws InterruptedException;
  }

  /** Asks until there is an answer; throws the complaint after the time of a recovery. */
  public static <T> T await(
      FaultEnvironment environment, PendingQuery<T> question, String complaint)
      throws FaultException, InterruptedException {
    long deadline = environment.nanos() + environment.recoveryTimeout().toNanos();
    while (true) {
      Optional<T> answer = question.ask();
      if (answer.isPresent()) {
        return answer.get();
      }
      if (environment.nanos() > deadline) {
        throw new FaultException(
            "%s within %d s.".formatted(complaint, environment.recoveryTimeout().toSeconds()));
      }
      environment.sleep(LOOK);
    }
  }

  public static List<PlannedNode> members(FaultEnvironment environment) {
    return environment.targets().stream().map(TargetNode::member).toList();
  }

  public static List<PlannedNode> of(List<PlannedNode> members, NodeKind kind) {
    return members.stream().filter(member -> member.kind() == kind).toList();
  }

  /** Returns the members in which controllers run, if the topology has any. */
  public static List<PlannedNode> controllers(List<PlannedNode> members) {
    List<PlannedNode> standalone = of(members, NodeKind.CONTROLLER);
    return standalone.isEmpty() ? of(members, NodeKind.NAMESERVER) : standalone;
  }

  /** The brokers of each group, by group, in order. */
  public static Map<String, List<PlannedNode>> groups(List<PlannedNode> members) {
    return of(members, NodeKind.BROKER).stream()
        .collect(groupingBy(PlannedNode::group, LinkedHashMap::new, toList()));
  }

  /** Returns the names of the brokers of the last group. */
  public static List<String> lastGroup(List<PlannedNode> members) {
    return List.copyOf(groups(members).values()).getLast().stream().map(PlannedNode::name).toList();
  }

  /** The names of some members in random order. */
  public static List<String> shuffled(List<PlannedNode> members, RandomGenerator random) {
    List<String> names = new ArrayList<>(members.stream().map(PlannedNode::name).toList());
    Collections.shuffle(names, Random.from(random));
    return names;
  }

  private static List<String> share(
      List<PlannedNode> members,
      RandomGenerator random,
      java.util.function.IntUnaryOperator shareOfSize) {
    List<String> chosen = new ArrayList<>();
    for (List<PlannedNode> group : groups(members).values()) {
      chosen.addAll(shuffled(group, random).subList(0, shareOfSize.applyAsInt(group.size())));
    }
    Collections.sort(chosen);
    return chosen;
  }
}
