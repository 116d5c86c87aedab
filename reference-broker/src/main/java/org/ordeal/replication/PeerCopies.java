package org.ordeal.replication;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.ordeal.replication.PeerMessage.Kind;
import org.ordeal.replication.api.Member;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.state.ReplicaStore;
import org.ordeal.store.LogPeer;
import org.ordeal.store.LogPeer.Copy;
import org.ordeal.store.LogPeer.Gap;
import org.ordeal.store.LogPeer.Holding;

/** Carries the calls of {@link LogPeer} to a member, whether or not its JRaft runs. Thread-safe. */
record PeerCopies(ReplicaConfig config, PeerCalls calls, Member peer) implements LogPeer {
  private static final int CALL_MILLIS = 2_000;

  /** Returns the other members that the settings name. */
  static List<LogPeer> of(ReplicaConfig config, PeerCalls calls) {
    return config.members().stream()
        .filter(member -> !member.id().equals(config.self()))
        .<LogPeer>map(member -> new PeerCopies(config, calls, member))
        .toList();
  }

  @Override
  public Copy records(Gap gap) {
    return ask(Kind.RECORDS, gap.from() + " " + gap.to() + " " + gap.index() + " " + gap.term());
  }

  @Override
  public Copy baseImage(long position) {
    return ask(Kind.BASE, Long.toString(position));
  }

  private Copy ask(Kind kind, String about) {
    try {
      var request = new PeerMessage(kind, config.group(), config.self(), "", about, "");
      var answer = calls.call(RaftGroup.peer(peer), request, CALL_MILLIS);
      if (answer != null && answer.kind() == Kind.COPY) {
        return new Copy(Holding.valueOf(answer.about()), answer.body());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return new Copy(Holding.UNKNOWN, new byte[0]);
  }

  /** Answers a peer from this member's store. */
  static PeerMessage answer(PeerMessage asked, ReplicaStore store, boolean leads) {
    var about = Arrays.stream(asked.about().split(" ")).mapToLong(Long::parseLong).toArray();
    try {
      var copy =
          asked.kind() == Kind.BASE
              ? base(store, about[0])
              : store.log().repairs().copy(new Gap(about[0], about[1], about[2], about[3]));
      var lacks = copy.holding() == Holding.ABSENT || copy.holding() == Holding.DIFFERENT;
      var holding = leads && lacks ? Holding.ABSENT_ON_LEADER : copy.holding();
      return new PeerMessage(Kind.COPY, asked.group(), "", "", holding.name(), "", copy.bytes());
    } catch (IOException e) {
      return new PeerMessage(Kind.WAIT, asked.group(), "", "", "", e.toString());
    }
  }

  private static Copy base(ReplicaStore store, long position) throws IOException {
    var base = store.checkpoints().base(position);
    return base == null
        ? new Copy(Holding.ABSENT, new byte[0])
        : new Copy(Holding.SAME, base.encode());
  }

  @Override
  public String toString() {
    return peer.id();
  }
}
