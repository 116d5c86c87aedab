package org.ordeal.replication;

import com.alipay.sofa.jraft.entity.PeerId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.Identity.Standing;
import org.ordeal.replication.PeerMessage.Kind;
import org.ordeal.replication.PeerSurvey.Progress;
import org.ordeal.replication.api.Member;
import org.ordeal.replication.api.ReplicaConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admission of a member whose store is empty: as a founder, or taken in by the leader; never by
 * itself.
 *
 * <p><b>Why.</b> Raft takes for granted that a member does not forget. One that has lost its disk
 * would grant a vote twice in a term, and help a member that lags to an election that it must lose;
 * acknowledged messages would be gone. It cannot see its loss in an empty directory, but others
 * can: each remembers the first incarnation it met of every member ({@link Identity}).
 *
 * <pre>
 *   empty store --ASK--> all others
 *      all know this incarnation of it  --------------------> MEMBER: a founder, takes part
 *      one knows another, or none and takes part itself
 *          --TAKE_IN--> the leader: removes it (committed by a majority of the others, which is what
 *                       makes its forgotten votes harmless), then ADMIT --> JOINING: starts JRaft,
 *                       with no members of its own; the leader adds it when it has caught up
 *                       --------------------> MEMBER
 * </pre>
 *
 * <p>To found, all others must have answered: so the first start of a group, and only that, needs
 * every member at the same time. That a founder of an earlier incarnation cannot be taken for a new
 * one: it took part only after all others had written down its incarnation, so while one of them
 * has its store, that one answers with the old incarnation. A majority that has lost its disks gets
 * no leader and waits; what it had acknowledged may be on the others, and only an operator may
 * decide to give that up.
 *
 * <p>A member whose store is not empty starts JRaft when all others have told it how far they are
 * ({@link PeerSurvey}), or when it has waited for {@link ReplicaConfig.Elections#peerWait}.
 *
 * <p>The idea that a vote belongs to a store and not to a name is that of Kafka's KIP-853
 * (directory ids); etcd refuses in the same way ("has already been bootstrapped"), though only
 * where it reaches another member.
 */
final class Admission implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Admission.class);
  private static final int CALL_MILLIS = 1_000;
  private static final long ASK_PAUSE_MILLIS = 50;
  private static final long JOIN_PAUSE_MILLIS = 500;
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Starts JRaft. */
  interface NodeStarter {
    /**
     * @param first the members of its first configuration: the founders, or nobody
     * @param founding whether the group has never run before
     * @param others how far the other members were at this member's start
     */
    void start(List<Member> first, boolean founding, Progress others) throws IOException;
  }

  private final ReplicaConfig config;
  private final Identity identity;
  private final PeerCalls calls;
  private final RoleBoard roles;
  private final PeerSurvey survey = new PeerSurvey();
  private final List<Member> others;
  private final Set<String> acquainted = new HashSet<>();

  /** Member that said that this is no founder; null while nobody did. */
  private volatile @Nullable String refused;

  private @Nullable NodeStarter starter;
  private @Nullable Thread asking;

  /** The other members by the log, which may differ from those of the settings. */
  private volatile List<PeerId> voters = List.of();

  private volatile boolean surveyed;
  private volatile boolean started;
  private final long begunNanos = System.nanoTime();
  private volatile boolean closed;
  private long lastLogged = System.nanoTime() - LOG_INTERVAL_NANOS / 2;

  Admission(ReplicaConfig config, Identity identity, PeerCalls calls, RoleBoard roles) {
    this.config = config;
    this.roles = roles;
    this.identity = identity;
    this.calls = calls;
    this.others =
        config.members().stream().filter(member -> !member.id().equals(config.self())).toList();
  }

  /**
   * Has JRaft started as soon as this store may take part, and asks the others until then.
   *
   * @param peers the other members by the log
   */
  synchronized void begin(NodeStarter how, List<PeerId> peers) throws IOException {
    if (closed) {
      return;
    }
    starter = how;
    voters = peers;
    if (surveyed) {
      startAgain();
    }
    if (asking == null || !asking.isAlive()) {
      acquainted.clear();
      asking = Thread.ofPlatform().daemon().name("admission").start(this::run);
    }
  }

  /** Keeps JRaft from being started until the next {@link #begin}. */
  synchronized void suspend() {
    starter = null;
    started = false;
  }

  /** Returns whether this member can be elected, now or after its start. */
  boolean mayLead() {
    return identity.standing() == Standing.MEMBER && roles.view().failure() == null;
  }

  private synchronized void start(List<Member> first, boolean founding) throws IOException {
    if (!closed && !started && starter != null) {
      started = true;
      surveyed = true;
      starter.start(first, founding, survey.furthest());
    }
  }

  private synchronized void startAgain() throws IOException {
    surveyed = true;
    switch (identity.standing()) {
      case MEMBER -> start(config.members(), false);
      case JOINING -> start(List.of(), false);
      case FRESH -> {}
    }
  }

  List<String> awaitedPeers() {
    return survey.missing(voters).stream().map(peer -> RaftGroup.idOf(config, peer)).toList();
  }

  /** Asks the members that have not answered, and returns whether to go on without more. */
  private boolean survey() throws InterruptedException {
    for (var peer : survey.missing(voters)) {
      var answer = closed ? null : calls.call(peer, message(Kind.ASK, ""), CALL_MILLIS);
      if (answer != null && answer.kind() == Kind.KNOWN) {
        survey.add(peer, Progress.decode(answer.reason()));
      }
    }
    var missing = awaitedPeers();
    if (missing.isEmpty()) {
      return true;
    }
    var limit = config.elections().peerWait();
    if (System.nanoTime() - begunNanos >= limit.toNanos()) {
      LOG.warn(
          "No answer from {} within {} s: this member takes part nevertheless. Acknowledged messages may be lost if its store was restored from a backup.",
          missing,
          limit.toSeconds());
      return true;
    }
    if (isLogDue()) {
      LOG.info(
          "This member waits up to {} s for {}, in case its store is an old copy (ordealPeerWaitSeconds).",
          limit.toSeconds(),
          missing);
    }
    return false;
  }

  private void run() {
    try {
      while (!closed && !surveyed && identity.standing() != Standing.FRESH) {
        if (survey()) {
          startAgain();
        } else {
          pause(ASK_PAUSE_MILLIS);
        }
      }
      while (!closed && identity.standing() != Standing.MEMBER) {
        var founder = identity.standing() == Standing.FRESH && mayFound();
        if (closed) {
          return;
        }
        if (founder) {
          found();
        } else if (identity.standing() == Standing.JOINING || refused != null) {
          askToBeTakenIn();
          pause(JOIN_PAUSE_MILLIS);
        } else {
          pause(ASK_PAUSE_MILLIS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      roles.failed("It cannot take part: " + e.getMessage());
    }
  }

  /** Waits, but not for {@link #close}. An interrupt would close files under JRaft. */
  private synchronized void pause(long millis) throws InterruptedException {
    var until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    for (var left = millis; left > 0 && !closed; ) {
      wait(left);
      left = TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime());
    }
  }

  private boolean mayFound() throws InterruptedException, IOException {
    for (var other : others) {
      if (acquainted.contains(other.id()) || closed) {
        continue;
      }
      var answer = calls.call(RaftGroup.peer(other), message(Kind.ASK, ""), CALL_MILLIS);
      if (answer == null || answer.kind() != Kind.KNOWN) {
        continue;
      }
      identity.meet(other.id(), answer.incarnation());
      survey.add(RaftGroup.peer(other), Progress.decode(answer.reason()));
      if (answer.about().equals(identity.incarnation())) {
        acquainted.add(other.id());
      } else if (refused == null) {
        refused = other.id();
        LOG.warn(
            "The store of this member ({}) is empty or incomplete, but {} {}. It does not vote: it asks the"
                + " leader to take it in anew.",
            config.self(),
            other.id(),
            answer.about().isEmpty()
                ? "takes part in a group that was founded without it"
                : "has known it with another store, which was lost or emptied");
      }
    }
    if (acquainted.size() < others.size() && refused == null) {
      log(
          "waits for %s: at the first start of a group all members must have met."
              .formatted(
                  others.stream().map(Member::id).filter(id -> !acquainted.contains(id)).toList()));
    }
    return acquainted.size() == others.size();
  }

  /** Returns whether another member has said that this one is no founder. */
  boolean wasRefused() {
    return refused != null;
  }

  private boolean isLogDue() {
    var due = System.nanoTime() - lastLogged > LOG_INTERVAL_NANOS;
    if (due) {
      lastLogged = System.nanoTime();
    }
    return due;
  }

  private void log(String reason) {
    if (isLogDue()) {
      LOG.info("This member ({}), whose store is empty or incomplete, {}", config.self(), reason);
    }
  }

  private synchronized void found() throws IOException {
    if (closed || starter == null || identity.standing() != Standing.FRESH) {
      return;
    }
    identity.become(Standing.MEMBER);
    LOG.info("All members have met: {} is a founder of {}.", config.self(), config.group());
    start(config.members(), true);
  }

  private void askToBeTakenIn() throws InterruptedException, IOException {
    var reasons = new ArrayList<String>();
    for (var other : others) {
      var request = message(Kind.TAKE_IN, identity.standing().name());
      var answer = calls.call(RaftGroup.peer(other), request, CALL_MILLIS);
      if (answer != null && answer.kind() == Kind.MEMBER) {
        identity.become(Standing.MEMBER);
        LOG.info("The group has taken {} in.", config.self());
        return;
      }
      reasons.add(other.id() + ": " + (answer == null ? "does not answer" : answer.reason()));
    }
    log("waits to be taken in (" + String.join("; ", reasons) + ").");
  }

  private PeerMessage message(Kind kind, String about) {
    return new PeerMessage(kind, config.group(), config.self(), identity.incarnation(), about, "");
  }

  /** Reads how far this member is. */
  interface ProgressSource {
    Progress read() throws IOException;
  }

  /** Answers who asks. */
  PeerMessage answer(PeerMessage asked, ProgressSource progress) {
    try {
      return new PeerMessage(
          Kind.KNOWN,
          config.group(),
          config.self(),
          identity.incarnation(),
          identity.meet(asked.member(), asked.incarnation()),
          progress.read().encode());
    } catch (IOException e) {
      return refusal("The store cannot be written: " + e.getMessage());
    }
  }

  /** The leader is about to add this member. */
  synchronized PeerMessage admit(PeerMessage told) {
    if (!told.about().equals(identity.incarnation())) {
      return refusal("This is not the store that is meant.");
    }
    if (closed || starter == null) {
      return refusal("It is starting or shutting down.");
    }
    try {
      if (identity.standing() == Standing.FRESH) {
        identity.become(Standing.JOINING);
        LOG.info("{} is being taken in by {}.", config.self(), told.member());
        start(List.of(), false);
      }
      return message(Kind.MEMBER, "");
    } catch (IOException e) {
      roles.failed("It cannot take part: " + e.getMessage());
      return refusal("It did not start: " + e.getMessage());
    }
  }

  /** Returns a refusal with its reason. */
  PeerMessage refusal(String reason) {
    return new PeerMessage(
        Kind.WAIT, config.group(), config.self(), identity.incarnation(), "", reason);
  }

  @Override
  public synchronized void close() {
    closed = true;
    notifyAll();
  }
}
