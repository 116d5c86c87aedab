package org.ordeal.suite.draw;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.ordeal.cluster.systems.JavaBuild;

/** Compiles tiny builds that look like Apache's. */
final class Builds {
  private static final String CONFIG =
      """
      package org.apache.rocketmq.store.config;
      public class MessageStoreConfig {
        boolean newSwitch; boolean onByDefault = true; boolean readUnCommitted; boolean nearSwitch;
        boolean withoutSetter; int sendThreadPoolNums = Runtime.getRuntime().availableProcessors();
        long flushInterval = 1000; int batch = 32; int off = -1; int listenPort = 10911;
        String storeType = "default"; String brokerName = "a";
        public void setNewSwitch(boolean b) {} public void setOnByDefault(boolean b) {}
        public void setReadUnCommitted(boolean b) {} public void setNearSwitch(boolean b) {}
        public void setSendThreadPoolNums(int n) {} public void setFlushInterval(long n) {}
        public void setBatch(int n) {} public void setOff(int n) {} public void setListenPort(int n) {}
        public void setStoreType(String s) {} public void setBrokerName(String s) {}
        public boolean isNewSwitch() { return newSwitch; }
        public boolean isOnByDefault() { return onByDefault; }
        public boolean isNearSwitch() { return nearSwitch; }
        boolean guardSwitch; public boolean isGuardSwitch() { return guardSwitch; }
        boolean selectingSwitch; public boolean isSelectingSwitch() { return selectingSwitch; }
        boolean deepSwitch; public boolean isDeepSwitch() { return deepSwitch; }
        public String getStoreType() { return storeType; }
        public boolean isInRocksDb() { return getStoreType().endsWith("DB"); }
      }
      """;

  private static final String LOG =
      """
      package org.apache.rocketmq.store;
      public class CommitLog implements Loadable {
        org.apache.rocketmq.store.config.MessageStoreConfig config;
        Queues queues;
        int recover() { return config.isNewSwitch() && config.isInRocksDb() ? EXPRESSION : 0; }
        public int load() { return config.isNearSwitch() ? recover() : 0; }
        Object flush() { return (Runnable) () -> System.out.println(config.isOnByDefault()); }
      }
      interface Loadable { int load(); }
      class Timer { int start(Loadable log) { return log.load(); } }
      class Queues { int size() { return 0; } }
      class OtherQueues extends Queues {
        CommitLog log;
        int size() { return count(); }
        int count() { return log.config.isDeepSwitch() ? 1 : 2; }
      }
      class Store {
        Queues queues(CommitLog log) { return log.config.isSelectingSwitch() ? new OtherQueues() : null; }
        Object open(CommitLog log) { return log.config.isGuardSwitch() ? log.flush() : null; }
      }
      """;

  private Builds() {}

  /** Returns a build whose method {@code recover} has an expression. */
  static BuildClasses with(String expression, Path directory) throws IOException {
    Path out = Files.createTempDirectory(directory, "build");
    Path config = Files.writeString(out.resolve("MessageStoreConfig.java"), CONFIG);
    Path log =
        Files.writeString(out.resolve("CommitLog.java"), LOG.replace("EXPRESSION", expression));
    String[] arguments = {"-proc:none", "-cp", "" + out, "-d", "" + out, "" + config, "" + log};
    if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments) != 0) {
      throw new IllegalArgumentException(expression);
    }
    return BuildClasses.of(
        new JavaBuild("fork", "1", true, List.of(out.toString()), Map.of()).system());
  }
}
