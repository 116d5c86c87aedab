package org.ordeal.runner.run;

import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_HISTORY;
import static org.ordeal.history.InconclusiveReason.Kind.NOTHING_AT_STAKE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Provisions;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.BrokerJvm;
import org.ordeal.cluster.simulation.SimulationRuntime;
import org.ordeal.cluster.systems.JavaBuild;
import org.ordeal.cluster.systems.ProxiedSystem;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.process.RestartFault;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.LoadPaused;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Note;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.ProgramSpec;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunInfo.Origin;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.SpecFile;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.load.ClientLaunch;
import org.ordeal.runner.load.Fleet;
import org.ordeal.runner.load.StoreSearch;
import org.ordeal.runner.nemesis.HoldClients;
import org.ordeal.runner.nemesis.LagWatch;
import org.ordeal.runner.nemesis.LogWatch;
import org.ordeal.runner.nemesis.Nemesis;
import org.ordeal.runner.nemesis.NemesisJournal;
import org.ordeal.runner.nemesis.ProcessorWatch;
import org.ordeal.runner.nemesis.RoleWatch;
import org.ordeal.runner.nemesis.RunEvents;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.program.RunningProgram;
import org.ordeal.stores.StoreVerdict;
import org.ordeal.verdict.guarantee.Guarantees;
import org.ordeal.verdict.program.QueueReading;
import org.ordeal.workloads.ProcessLog;
import org.ordeal.workloads.ProcessLog.AutoClosing;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.Request.FinalRead;

/**
 * One run, from plan to report. Each stage leaves its files before the next begins; whatever ends a
 * run early, what is known by then is judged and kept. For one use, by one thread.
 */
public final class Run {

  private static final Duration SETUP_TIMEOUT = Duration.ofSeconds(60);

  static final Duration HEAL_TIMEOUT = Duration.ofSeconds(45);

  /**
   * The pause between the order to load and its first operation, so that all clients start alike.
   */
  private static final long LEAD_NANOS = 500_000_000L;

  static final String TOPICS = "ordeal";

  private static final String ENDED = "The run was interrupted before it was complete.";

  private static final String NO_DISKS =
      "No disk faults are injected, since they need FUSE ('ordeal doctor'): a pass says nothing about the flush mode.";

  private final RunPlan plan;
  private final RunContext context;
  private final Progress progress;
  private final Interruption interruption;
  private final RunClock clock;

  private final RunFacts facts = new RunFacts();
  private long limitNanos;
  private boolean twice;
  private Map<String, Set<String>> watched = Map.of();

  Run(
      RunPlan plan,
      RunContext context,
      Progress progress,
      Interruption interruption,
      RunClock clock) {
    this.clock = clock;

    this.plan = plan;
    this.context = context;
    this.progress = progress;
    this.interruption = interruption;
  }

  /**
   * Returns a run with the faults, checks and reports of the class path, on the real clock.
   *
   * @param systems gives the system of the run, and that of its upgrade, by name
   * @throws UsageException where there is no such system to upgrade to
   * @throws EnvironmentException where it cannot be obtained
   */
  public static Run of(
      RunPlan plan,
      ClusterRuntime runtime,
      Function<String, SystemUnderTest> systems,
      Progress progress,
      Interruption interruption) {
    var proxied = systems.andThen(system -> ProxiedSystem.of(system, plan.spec(), progress::log));
    SystemUnderTest first = proxied.apply(plan.request().system());
    SystemUnderTest upgrade = plan.needs().upgradeTo().map(proxied).orElse(null);
    RunContext context = RunContext.ofClassPath(runtime, first, upgrade);
    return new Run(plan, context, progress, interruption, RunClock.startingNow());
  }

  /** Adds notes to the results of this run, before it is executed, and returns the run. */
  public Run noting(List<Note> notes) {
    notes.forEach(facts::note);
    return this;
  }

  /** Sets whether a simulated run is made twice, and is unknown if its histories differ. */
  public Run twice(boolean wanted) {
    twice = wanted;
    return this;
  }

  /** Sets the classes whose executed code a simulated run records, by the digest of their build. */
  public Run watching(Map<String, Set<String>> classes) {
    watched = Map.copyOf(classes);
    return this;
  }

  /**
   * Executes the run.
   *
   * @throws UsageException where the system cannot be run in this way; a run directory may be there
   * @throws EnvironmentException where the machine lacks something
   */
  public RunOutcome execute(Invocation invocation) {
    interruption.runBy(Thread.currentThread());
    limitNanos = clock.nanos() + invocation.nanosLeft();
    plan.check(context.system());
    var upgrade = context.upgrade();
    if (upgrade != null) {
      plan.checkUpgrade(context.system(), upgrade);
    }
    Origin origin =
        Origin.here(invocation.command(), Instant.ofEpochMilli(clock.startMillis()))
            .forJob(invocation.job());
    if (!plan.dialsDirectly()) {
      origin = origin.withToxiproxy(context.runtime().obtainToxiproxy(progress::log));
    }
    if (plan.request().cluster().simulated()) {
      origin =
          origin.withBrokerJvm(BrokerJvm.ofSimulation()).withSimulator(SimulationRuntime.digest());
    } else if (JavaBuild.of(context.system()).isPresent()) {
      origin = origin.withBrokerJvm(BrokerJvm.chosen().description());
    }
    RunInfo info = plan.describe(origin, context.system(), upgrade);
    RunDirectory run = RunDirectory.create(invocation.store(), plan.workload().name());
    try {
      run.write(info); // without it, not even a run that broke off can be judged
      SpecFile.write(run.file(SpecFile.NAME), plan.request());
    } catch (IOException unwritable) {
      throw new EnvironmentException(
          "The run could not be described in %s: %s. Free some room, or give another --store."
              .formatted(run.path(), unwritable),
          unwritable);
    }
    try (NodeDirectories nodes = new NodeDirectories(plan, run, progress);
        AutoClosing _ = ProcessLog.to(nodes.harnessLog())) {
      return execute(run, nodes);
    }
  }

  private RunOutcome execute(RunDirectory run, NodeDirectories nodes) {
    RunResults results = new RunResults(run, context.checks(), context.reports(), progress);
    boolean stored = false;
    try {
      if (plan.request().cluster().simulated()) {
        stored = simulate(run);
      } else {
        record(run, nodes);
      }
    } catch (OrdealException refused) {
      facts.addInconclusive(String.valueOf(refused.getMessage()));
      interruption.done(Thread.currentThread());
      results.abandon(history(run), facts.evidence(), refused.exitCode());
      throw refused;
    }
    interruption.done(Thread.currentThread());
    // Files cannot be written by a thread that is interrupted.
    Thread.interrupted();
    progress.phase("check");
    if (!stored) {
      results.store(history(run), facts.evidence());
    }
    return results.judgeAndSeal();
  }

  /** Returns the history so far. A simulation that broke off has taken its facts with it. */
  private HistoryFile history(RunDirectory run) {
    if (plan.request().cluster().simulated()) {
      try {
        return KilledRun.recorded(run, clock.startMillis());
      } catch (IOException | HistoryFormatException unreadable) {
        facts.addInconclusive(
            INCOMPLETE_HISTORY,
            "The files of the clients cannot be read: %s.".formatted(unreadable.getMessage()));
      }
    }
    return facts.history(clock.startMillis());
  }

  /** Has the run recorded in a simulation, and returns whether history and evidence are stored. */
  private boolean simulate(RunDirectory run) {
    HostDisk disk = HostDisk.of(run.path());
    try (var _ = disk.watch(clock)) {
      return new SimulatedRun(plan, context, watched, progress).record(run, facts, twice);
    } catch (InterruptedException | ClosedByInterruptException ended) {
      facts.addInconclusive(ENDED);
    } catch (IOException | UncheckedIOException ours) {
      facts.addInconclusive("The run was aborted: %s.".formatted(ours.getMessage()));
    } finally {
      disk.requireRoom();
    }
    return false;
  }

  /** Records the run from inside a simulation, with all its rounds, and stores what was seen. */
  void recordInSimulation(RunDirectory run) {
    limitNanos = Long.MAX_VALUE / 2;
    try (NodeDirectories nodes = new NodeDirectories(plan, run, progress)) {
      record(run, nodes);
    }
    new RunResults(run, context.checks(), List.of(), progress)
        .store(facts.history(clock.startMillis()), facts.evidence());
  }

  /** Runs the cluster, and gathers the facts. */
  private void record(RunDirectory run, NodeDirectories nodes) {
    try {
      Documents.write(run.schedule(), plan.schedule());
      if ((plan.request().faults().mixed() || plan.testsAcknowledgements())
          && plan.needs().disks() == null) {
        facts.note(new Note(NoteKind.NO_DISK_FAULTS, NO_DISKS));
      }
      if (plan.needs().disks() == null && !plan.request().load().measuresSpeed()) {
        progress.log("The flush mode cannot be tested without FUSE: see 'ordeal doctor'.");
      }
      progress.phase("start");
      HostDisk disk = HostDisk.of(run.path());
      try (var _ = disk.watch(clock)) {
        onCluster(run, context.runtime().launch(launch(nodes.working())));
        checkStores(run, nodes.working());
      } catch (InterruptedException | ClosedByInterruptException ended) {
        facts.addInconclusive(ENDED);
      } catch (ClusterException failed) {
        String where = nodes.working().path().toString();
        facts.addInconclusive(
            failed.kind, String.valueOf(failed.getMessage()).replace(where, run.path().toString()));
      } catch (EnvironmentException refused) {
        if (!interruption.asked()) {
          throw refused;
        }
        // Not the machine's fault: what was under way was ended with the run.
        facts.addInconclusive(ENDED);
      } finally {
        Thread.interrupted(); // An interrupted thread can neither read nor write files.
        nodes.publish();
        plan.spec().members().parallelStream()
            .forEach(
                one -> facts.readLogs(one.name(), run.node(one.name()), plan.traits().logFacts()));
        disk.requireRoom(); // A full disk is the cause of whatever else went wrong.
      }
    } catch (IOException | UncheckedIOException ours) {
      facts.addInconclusive("The run was aborted: %s.".formatted(ours.getMessage()));
    }
  }

  /** Checks the stores that the brokers of Apache RocketMQ have left. */
  private void checkStores(RunDirectory run, RunDirectory working) throws IOException {
    if (plan.traits().lineage() == Lineage.APACHE && facts.hasFinalRead()) {
      Map<String, List<Path>> groups = new TreeMap<>();
      for (PlannedNode node : plan.spec().members(NodeKind.BROKER)) {
        groups
            .computeIfAbsent(node.group(), _ -> new ArrayList<>())
            .add(working.node(node.name()).resolve("store"));
      }
      Documents.write(run.stores(), StoreVerdict.of(groups.values()));
    }
  }

  private ClusterRuntime.Launch launch(RunDirectory run) {
    return new ClusterRuntime.Launch(
        context.system(),
        plan.spec(),
        ClientLaunch.of(
            context.system(), plan.spec(), clock.originNanos(), plan.instances(), progress::log),
        run.path(),
        clock.originNanos(),
        new Provisions(
            plan.needs().disks(),
            plan.needs().requirements().containsKey(FaultRequirement.CLOCK),
            context.upgrade(),
            plan.upgraded(),
            plan.schedule().faults().stream()
                .anyMatch(fault -> fault.attributes().containsKey(RestartFault.FROM)),
            plan.dialsDirectly(),
            plan.request().cluster().logStart()),
        progress::log);
  }

  private void onCluster(RunDirectory run, RunningCluster cluster)
      throws IOException, InterruptedException {
    try (cluster;
        NemesisJournal journal = new NemesisJournal(run.file(KilledRun.JOURNAL), cluster::nanos);
        Fleet fleet = context.fleets().apply(cluster)) {
      cluster.setRecoveryTimeout(plan.request().faults().recovery());
      RunEvents events = new RunEvents(clock);
      Nemesis nemesis =
          new Nemesis(
              cluster, context.catalogue(), plan.schedule(), journal, events, progress::detail);
      nemesis.recordSettings(plan.traits(), plan.configuration());
      nemesis.useClients(new HoldClients(plan, fleet, cluster.groups(), progress::detail));
      facts.begin(nemesis, journal, fleet);
      if (!disksAreProven(cluster)) {
        return;
      }
      ProgramSpec spec = plan.request().load().program();
      try (var _ =
              plan.request().cluster().simulated()
                  ? null
                  : ProcessorWatch.start(cluster, journal, events);
          RunningProgram program =
              spec != null
                  ? new RunningProgram(
                      spec,
                      cluster,
                      clock,
                      run.file(QueueReading.DIRECTORY),
                      plan.request().faults().recovery(),
                      progress::log)
                  : null) {
        load(run, cluster, journal, fleet, nemesis, events, program);
      } finally {
        facts.nodesEnded(cluster.nanos());
        closeQuietly(nemesis);
        Documents.write(run.executed(), nemesis.executed());
      }
    }
  }

  /** Returns whether a verdict may rest on what the disks do; nothing is loaded where none may. */
  private boolean disksAreProven(RunningCluster cluster) {
    if (plan.needs().disks() == null) {
      return true;
    }
    List<String> brokers =
        plan.spec().members(NodeKind.BROKER).stream().map(PlannedNode::name).toList();
    CheckResult proof = DiskSelfTestCheck.of(brokers, cluster.selfTests());
    facts.proof(proof);
    progress.detail(proof.reason());
    return proof.verdict() == Verdict.PASS;
  }

  /**
   * Returns whether disk faults can hit the brokers' logs, after each group has acknowledged a
   * message. A broker that keeps its log elsewhere, because of a setting or of a path that it
   * misreads, is hit by no disk fault, and such a run would pass.
   */
  private boolean logsAreOnFaultDisks(RunningCluster cluster) throws InterruptedException {
    if (!plan.needs().hasDiskFaults()) {
      return true;
    }
    List<String> without =
        clock.poll(
            plan.request().faults().recovery(),
            () ->
                cluster.brokerNodes().stream()
                    .filter(
                        node -> StoreSearch.firstWith(node.store(), Request.Probe.VALUE).isEmpty())
                    .map(ClusterNode::name)
                    .toList(),
            List::isEmpty);
    if (!without.isEmpty()) {
      facts.addInconclusive(
          NOTHING_AT_STAKE,
          "The commit log of %s is not on its fault disk, where no message was found: a disk fault would hit nothing that counts."
              .formatted(String.join(", ", without)));
    }
    return without.isEmpty();
  }

  /** Releases whatever a fault holds when a run is aborted; else the nodes could not end. */
  private static void closeQuietly(Nemesis nemesis) {
    boolean interrupted = Thread.interrupted();
    try {
      nemesis.healAll(Duration.ofSeconds(5).toNanos());
    } catch (InterruptedException again) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void load(
      RunDirectory run,
      RunningCluster cluster,
      NemesisJournal journal,
      Fleet fleet,
      Nemesis nemesis,
      RunEvents events,
      @Nullable RunningProgram program)
      throws IOException, InterruptedException {

    Layout layout = plan.layout(TOPICS, cluster.groups());
    progress.phase("set up");
    Ageing ageing = new Ageing(plan, cluster, clock, progress);
    ageing.fillLogs();
    fleet.awaitReady(SETUP_TIMEOUT);
    fleet.setUp(plan.program(), layout, SETUP_TIMEOUT);
    facts.created(layout);
    double rate =
        new RateCalibration(plan, fleet, clock, progress).rate(run, layout, SETUP_TIMEOUT);
    if (program != null) {
      Optional<String> idle = program.start();
      if (idle.isPresent()) {
        facts.addInconclusive(NOTHING_AT_STAKE, idle.get());
        return;
      }
      ageing.awaitTopics(new Layout(program.topics(), layout.groups(), 1));
    }
    ageing.awaitTopics(layout);
    ageing.awaitReplication(facts);
    if (!logsAreOnFaultDisks(cluster)) {
      return;
    }
    Map<String, List<Path>> oldFiles = ageing.backdate(facts);
    ageing.writeBack();
    nemesis.prepare();
    Recovery recovery = new Recovery(cluster, fleet, journal, progress, plan.traits().logFacts());
    FinalReadStage reader =
        new FinalReadStage(plan, context, progress, facts, clock, run, cluster, fleet, layout);

    try (LogWatch logs = nemesis.logs(cluster);
        var _ = new LagWatch(cluster, journal, logs).start(clock, plan.workload().holdsMessages());
        RoleWatch watch = RoleWatch.ofRun(cluster, journal, events)) {
      if (Guarantees.mayLose(plan.configuration(), plan.schedule(), plan.spec().nodes())) {
        logs.start();
      }
      nemesis.watchPreconditions(cluster, fleet.directories(), logs);
      progress.phase("load");
      int processes = plan.workload().defaults().processesPerQueue();
      long begin = new StartTimes(plan).ofLoad(cluster.nanos() + LEAD_NANOS);
      Request.Load order =
          plan.load(layout, plan.request().seed(), rate, processes, begin, longestLoadMillis());
      fleet.onHold(held -> journal.write(new LoadPaused(held)));
      fleet.start(order);
      LoadWatch counters = new LoadWatch(fleet, nemesis, events, facts, progress, order);
      long start = counters.awaitCarried(journal, plan.request().load().rate() == null);
      // Only held messages pile up in an outage, and a precondition needs the load to come about.
      if (!plan.workload().holdsMessages()
          || plan.schedule().faults().isEmpty()
          || plan.schedule().preconditions(Precondition.values())) {
        counters.keepRate();
      }
      nemesis.loadStarts(start, plan.request().faults().recovery());
      RoundLoop loop =
          new RoundLoop(
              plan,
              clock,
              fleet,
              nemesis,
              counters,
              recovery,
              new CatchUp(plan, clock, recovery, facts),
              facts,
              progress,
              start,
              limitNanos,
              program);
      try {
        if (plan.keepsTimes()) {
          nemesis.startAll();
          reader.beforeFaults();
          loop.awaitPlannedEnd();
          progress.end();
          Documents.write(run.executed(), nemesis.executed());
          progress.phase("heal");
          loop.afterLastFault();
          if (program != null) {
            program.afterFault();
          }
        } else {
          loop.run(reader);
        }
      } finally {
        progress.end();
        recordLoad(run, Duration.ofNanos(clock.nanos() - start), (int) counters.rate());
      }
      Documents.write(run.executed(), nemesis.executed());
      if (program != null) {
        program.close();
      }
      fleet.stop(plan.longTimeout());
      facts.loadEnded(cluster.nanos(), HostDisk.of(run.path()));
      if (plan.canFailOver()
          && !plan.testsAcknowledgements()
          && !plan.schedule().faults().isEmpty()
          && watch.roles().leaderChanges() == 0) {
        facts.note(
            new Note(
                NoteKind.NO_FAIL_OVER,
                "No broker was seen to take the place of a leader, so no fail-over was tested."));
      }
    }
    ageing.awaitExpiry(oldFiles, facts);
    reader.finalRead(recovery);
    if (!facts.unrecovered().isEmpty()) {
      facts.blameHarness(
          new FailureAnalysis(cluster, journal, HostDisk.of(run.path()), plan.traits().logFacts())
              .of(facts.unrecovered()));
    }
  }

  /** Returns the time after which clients stop by themselves; a fault has up to four waits. */
  private long longestLoadMillis() {
    long waits =
        plan.request()
            .faults()
            .recovery()
            .multipliedBy(4L * FinalRead.MAX_TIMEOUTS)
            .plus(HEAL_TIMEOUT)
            .toMillis();
    return LoadWatch.COLD_START.toMillis()
        + plan.schedule().durationMillis()
        + plan.schedule().faults().size() * waits;
  }

  /** Replaces the planned length and rate in {@code run.json}, by which a gate compares runs. */
  private void recordLoad(RunDirectory run, Duration length, int rate) throws IOException {
    boolean interrupted = Thread.interrupted(); // such a thread cannot write files
    RunInfo info = run.info();
    var spec = info.spec().withRate(rate);
    if (plan.request().faults().pace() == Pace.EAGER && !plan.keepsTimes()) {
      spec = spec.withTime(Duration.ofMillis(length.toMillis()));
    }
    if (!spec.equals(info.spec())) {
      run.write(info.with(spec, info.criteria()));
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
