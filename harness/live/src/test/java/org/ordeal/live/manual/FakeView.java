package org.ordeal.live.manual;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.live.manual.ClusterState.LeaderPeriod;
import org.ordeal.live.manual.ClusterState.NodeView;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.verdict.program.ProgramResult;

/** A cluster that is nothing but what it was told. */
final class FakeView implements LiveView {

  final List<String> commands = Collections.synchronizedList(new ArrayList<>());

  @Override
  public ClusterState state() {
    return new ClusterState(
        "<script>alert(1)</script>",
        "single, SYNC_FLUSH",
        1_000,
        "",
        List.of(new NodeView("n0", "broker", "g0", "running", "leader", 3L, "127.1.0.10:1")),
        List.of(),
        List.of(new LeaderPeriod("g0", "n0", 3L, 10, null)),
        List.of(),
        null);
  }

  @Override
  public List<FaultChoice> faults() {
    return List.of(
        new FaultChoice("kill", "kills </script> nodes", List.of("leader"), List.of(), null));
  }

  @Override
  public String inject(String fault) {
    commands.add("inject " + fault);
    if (fault.equals("broken")) {
      throw new EnvironmentException("It was not injected.");
    }
    return fault + " is active.";
  }

  @Override
  public String heal(@Nullable Integer number) {
    commands.add("heal " + number);
    return "Healed.";
  }

  @Override
  public String send(int count) {
    commands.add("send " + count);
    return "Sent.";
  }

  @Override
  public String read() {
    commands.add("read");
    return "Read.";
  }

  @Override
  public List<Stored> messages(String topic) {
    commands.add("messages " + topic);
    return List.of(
        new Stored("a".getBytes(StandardCharsets.UTF_8)), new Stored(new byte[] {(byte) 0xff}));
  }

  @Override
  public ProgramResult check(String topic, String group) {
    return new ProgramResult(
        List.of(), List.of(), List.of(), List.of("Nothing was sent."), Set.of(), 0, false);
  }

  @Override
  public String reset() {
    return "Reset.";
  }

  @Override
  public String awaitLeaders() {
    return "Led.";
  }

  @Override
  public String createTopic(String topic, int queues, String attributes) {
    return "Created.";
  }

  @Override
  public String rate(int perSecond) {
    commands.add("rate " + perSecond);
    return "Set.";
  }
}
