package org.ordeal.cluster.simulation;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.runtime.HostsFile;
import org.ordeal.cluster.runtime.LogTail;
import org.ordeal.cluster.runtime.NodeSoftware;
import org.ordeal.cluster.runtime.Polling;
import org.ordeal.cluster.runtime.ServerNode;
import org.ordeal.cluster.runtime.SignalThrottle;
import org.ordeal.cluster.simulation.host.ProgramLoaders;
import org.ordeal.cluster.simulation.host.SimulatedLog;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.ThreadTrap;
import org.ordeal.faults.Throttle;
import org.ordeal.faults.WallClock;
import org.ordeal.history.NodeKind;
import org.ordeal.simulation.kernel.ProcessClock;
import org.ordeal.simulation.kernel.ProcessSetup;
import org.ordeal.simulation.kernel.SimulatedProcess;
import org.ordeal.simulation.kernel.SimulatedThread;
import org.ordeal.simulation.kernel.Tripwire;

/** A node whose program runs as a simulated process. Each action takes effect at once. */
final class SimulatedNode extends ServerNode {

  /** Time that a JVM needs before it runs its program. */
  private static final Duration JVM_START = Duration.ofMillis(200);

  /** The frames below a program's own in a stack trace, which a real JVM does not have. */
  private static final Pattern OWN_FRAME =
      Pattern.compile(
          "\\sat .*(ordeal\\.(cluster\\.)?simulation\\.|\\.reflect\\.|lang\\.(Virtual)?Thread\\.run)");

  private final NodeSoftware software;
  private final InetAddress ownAddress;
  private final ProcessClock time;
  private @Nullable SimulatedProcess process;
  private boolean paused;

  private record SimulatedClock(ProcessClock time) implements WallClock {
    @Override
    public void shift(long offsetMillis, long driftPerMillion) {
      time.shift(offsetMillis, driftPerMillion);
    }

    @Override
    public long shiftedReadings() {
      return time.shiftedReadings();
    }
  }

  private record SimulatedTrap(Tripwire wire) implements ThreadTrap {
    @Override
    public Optional<String> caught() {
      return wire.tripped();
    }

    @Override
    public void remove() {
      wire.remove();
    }
  }

  SimulatedNode(
      PlannedNode member,
      NodeSoftware software,
      Addresses addresses,
      List<InetSocketAddress> ports) {
    this(member, software, addresses, ports, new ProcessClock());
  }

  private SimulatedNode(
      PlannedNode member,
      NodeSoftware software,
      Addresses addresses,
      List<InetSocketAddress> ports,
      ProcessClock time) {
    super(
        member,
        addresses.directory(member),
        addresses.store(member),
        ports,
        member.kind() == NodeKind.CLIENT ? null : new SimulatedClock(time));
    this.software = software;
    this.ownAddress = InetAddress.ofLiteral(addresses.bindAddress(member));
    this.time = time;
  }

  private @Nullable SimulatedProcess living() {
    return process == null || process.hasEnded() ? null : process;
  }

  @Override
  public NodeState state() {
    SimulatedProcess living = living();
    if (living == null) {
      return NodeState.GONE;
    }
    return paused ? NodeState.PAUSED : NodeState.RUNNING;
  }

  @Override
  public String stateEvidence() {
    if (process == null) {
      return "it was never started";
    }
    String state =
        process.hasEnded()
            ? "gone, exit code " + process.exitCode().orElseThrow()
            : paused ? "stopped" : "running";
    return "the simulated process %d is %s".formatted(process.pid(), state);
  }

  @Override
  public OptionalLong pid() {
    SimulatedProcess living = living();
    return living == null ? OptionalLong.empty() : OptionalLong.of(living.pid());
  }

  @Override
  public OptionalLong localPid() {
    return OptionalLong.empty();
  }

  @Override
  public OptionalInt exitCode() {
    return process == null ? OptionalInt.empty() : process.exitCode();
  }

  @Override
  public void start() throws FaultException {
    if (living() != null) {
      return;
    }
    NodeProgram program = software.program();
    ClassLoader loader =
        member.kind() == NodeKind.CLIENT
            ? SimulatedNode.class.getClassLoader()
            : ProgramLoaders.of(program.classPath());
    try {
      var setup =
          new ProcessSetup(
              name(),
              member.kind() != NodeKind.CLIENT,
              ownAddress,
              properties(program),
              program.environment(),
              new FileOutputStream(directory.resolve(LogTail.CONSOLE).toFile(), true),
              time,
              loader);
      paused = false;
      process = SimulatedThread.caller().kernel().start(setup, () -> runMain(program, loader));
    } catch (IOException e) {
      throw new FaultException("%s could not be started: %s.".formatted(name(), e.getMessage()), e);
    }
  }

  private static void runMain(NodeProgram program, ClassLoader loader) throws Exception {
    Thread.sleep(JVM_START);
    loader
        .loadClass(program.mainClass())
        .getMethod("main", String[].class)
        .invoke(null, (Object) program.arguments().toArray(String[]::new));
  }

  /** Returns the system properties among the flags of its JVM; no other flag has an effect. */
  private Map<String, String> properties(NodeProgram program) {
    List<String> flags = new ArrayList<>(HostsFile.jvmFlags(member, directory));
    flags.addAll(program.javaArguments(directory, ""));
    Map<String, String> properties = new HashMap<>(Map.of("user.home", directory.toString()));
    for (String flag : flags) {
      if (flag.startsWith("-D")) {
        String[] parts = flag.substring(2).split("=", 2);
        properties.put(parts[0], parts.length == 2 ? parts[1] : "");
      }
    }
    return properties;
  }

  @Override
  public void kill() {
    if (process != null) {
      process.kill();
    }
  }

  @Override
  public void destroy() {
    kill();
  }

  @Override
  public void pause() throws FaultException {
    if (!freeze()) {
      throw new FaultException("%s cannot be paused: %s.".formatted(name(), stateEvidence()));
    }
    paused = true;
  }

  private boolean freeze() {
    SimulatedProcess living = living();
    if (living != null) {
      living.pause();
    }
    return living != null;
  }

  private void thawUnlessPaused() {
    if (process != null && !paused) {
      process.resume();
    }
  }

  @Override
  public void resume() {
    paused = false;
    thawUnlessPaused();
  }

  @Override
  public Throttle throttle(double share) {
    return new SignalThrottle(name(), share, this::freeze, this::thawUnlessPaused);
  }

  @Override
  public ThreadTrap trapThread(ThreadTrap.TrapEffect effect, String within, long seed)
      throws FaultException {
    SimulatedProcess living = living();
    if (living == null) {
      throw new FaultException("%s has no threads: %s.".formatted(name(), stateEvidence()));
    }
    Tripwire.TripEffect trip =
        switch (effect) {
          case ERROR -> Tripwire.TripEffect.ERROR;
          case PAUSE -> Tripwire.TripEffect.PAUSE;
        };
    return new SimulatedTrap(new Tripwire(living, trip, within, seed));
  }

  @Override
  public void stop(Duration grace) throws InterruptedException {
    SimulatedProcess living = living();
    if (living != null) {
      resume();
      living.terminate();
      Polling.until(grace, living::hasEnded);
      living.kill();
    }
  }

  @Override
  public String changeSystem(boolean upgraded) throws FaultException {
    return software.change(this, upgraded);
  }

  @Override
  public boolean dumpThreads() {
    SimulatedProcess living = living();
    if (living == null) {
      return false;
    }
    PrintStream console = new PrintStream(living.setup().console(), false, StandardCharsets.UTF_8);
    StringBuilder dump = new StringBuilder("Full thread dump of a simulated process:\n\n");
    for (SimulatedThread thread : living.threads()) {
      dump.append("\"%s\" #%d\n".formatted(thread.facade().getName(), thread.id()));
      dump.append("   java.lang.Thread.State: ").append(thread.virtual().getState()).append('\n');
      for (StackTraceElement frame : thread.virtual().getStackTrace()) {
        dump.append("\tat ").append(frame).append('\n');
      }
      dump.append('\n');
    }
    console.println(dump + "JNI global refs: 0, weak refs: 0"); // as a JVM ends its dump
    return true;
  }

  @Override
  public List<String> lastLogLines(int maxLines) {
    SimulatedProcess living = living();
    try {
      if (living != null) {
        SimulatedLog.flush(living);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<String> lines =
        super.lastLogLines(3 * maxLines).stream().filter(OWN_FRAME.asPredicate().negate()).toList();
    return lines.subList(Math.max(0, lines.size() - maxLines), lines.size());
  }
}
