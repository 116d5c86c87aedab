package org.ordeal.conformance;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.model.store.FileTree;

/**
 * Runs Apache's {@code mqadmin} in one JVM for all commands, one at a time. The JVM starts with the
 * first command. Safe for use by several threads.
 */
final class AdminTool implements CaseRun.Tools, AutoCloseable {

  private final Target target;
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable AdminProcess session;

  private record AdminProcess(Process process, Path home) {}

  AdminTool(Target target) {
    this.target = target;
  }

  @Override
  public String run(String commandLine) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      AdminProcess running = session;
      if (running == null || !running.process().isAlive()) {
        end();
        running = start();
        session = running;
      }
      var out = running.process().inputReader(StandardCharsets.UTF_8);
      new PrintWriter(running.process().outputWriter(StandardCharsets.UTF_8), true)
          .println(commandLine);
      StringBuilder printed = new StringBuilder();
      String line = out.readLine();
      while (line != null && !line.equals(AdminProgram.END)) {
        printed.append(line).append('\n');
        line = out.readLine();
      }
      return line == null ? printed.append("mqadmin has ended").toString() : printed.toString();
    } catch (IOException e) {
      throw new IllegalStateException("mqadmin could not be run: " + e.getMessage(), e);
    } finally {
      lock.unlock();
    }
  }

  private AdminProcess start() throws IOException {
    Path home = Files.createTempDirectory("ordeal-mqadmin-");
    Path hosts = Files.writeString(home.resolve("hosts"), hosts());
    Process process =
        new ProcessBuilder(
                Machine.java(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx128m",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Duser.home=" + home, // the tool's logs go there
                "-Djdk.net.hosts.file=" + hosts,
                "-cp",
                System.getProperty("java.class.path"),
                AdminProgram.class.getName())
            .redirectError(home.resolve("errors").toFile())
            .start();
    return new AdminProcess(process, home);
  }

  /** Maps host names: the broker's name may resolve only inside its cluster. */
  private String hosts() {
    InetSocketAddress broker = target.broker();
    String announced = target.announced();
    String name = announced.substring(0, Math.max(0, announced.lastIndexOf(':')));
    return "127.0.0.1 localhost\n%s %s\n"
        .formatted(
            broker.getAddress() == null ? "127.0.0.1" : broker.getAddress().getHostAddress(), name);
  }

  private void end() {
    AdminProcess ended = session;
    session = null;
    if (ended == null) {
      return;
    }
    ended.process().destroyForcibly().onExit().join();
    FileTree.discard(ended.home());
  }

  @Override
  public void close() {
    lock.lock();
    try {
      end();
    } finally {
      lock.unlock();
    }
  }
}
