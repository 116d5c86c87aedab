package org.ordeal.cluster.simulation.host;

import java.util.List;
import java.util.Set;
import org.objectweb.asm.tree.ClassNode;
import org.ordeal.simulation.load.LoadPolicy;

/** How the classes of RocketMQ, its forks, the reference and the harness are simulated. */
public enum RocketmqPolicy implements LoadPolicy {
  /** For the class path of a build. */
  BUILD("org/ordeal/"),

  /** For the harness, which has no static state but that of its clients. */
  HARNESS("org/ordeal/workloads/");

  /**
   * Loops of Apache RocketMQ and of jraft's queues that spin while they wait. Others are braked
   * too, only later.
   */
  public static final Set<String> SPINNING_LOOPS =
      Set.of(
          "com/lmax/disruptor/BatchEventProcessor.run",
          "com/lmax/disruptor/BatchEventProcessor.processEvents",
          "org/apache/rocketmq/broker/transaction/TransactionMetricsFlushService.run",
          // It repeats a refused write at once.
          "org/apache/rocketmq/broker/transaction/queue/TransactionalMessageServiceImpl.check",
          "org/apache/rocketmq/broker/transaction/queue/TransactionalOpBatchService.run",
          "org/apache/rocketmq/store/DefaultMessageStore$ReputMessageService.doReput");

  /** Isolated although they are within {@link #SHARED}: they keep threads or objects of a node. */
  private static final List<String> ISOLATED =
      List.of(
          "org/apache/rocketmq/",
          "io/netty/util/concurrent/GlobalEventExecutor",
          "io/netty/util/concurrent/DefaultThreadFactory",
          "io/netty/channel/DefaultChannelId",
          "io/netty/util/HashedWheelTimer",
          "io/netty/resolver/DefaultAddressResolverGroup");

  /** Libraries whose static state may serve all processes. Unknown code, as of a fork, may not. */
  private static final List<String> SHARED =
      List.of(
          "ch/qos/",
          "com/alibaba/fastjson",
          "com/alipay/sofa/common/",
          "com/carrotsearch/",
          "com/caucho/",
          "com/codahale/",
          "com/fasterxml/",
          "com/github/",
          "com/google/",
          "com/sun/",
          "eu/rekawek/",
          "io/grpc/",
          "io/netty/",
          "io/opentelemetry/",
          "io/prometheus/",
          "io/protostuff/",
          "javassist/",
          "javax/",
          "kotlin/",
          "net/jpountz/",
          "okhttp3/",
          "okio/",
          "org/HdrHistogram/",
          "org/apache/",
          "org/awaitility/",
          "org/bouncycastle/",
          "org/jctools/",
          "org/ordeal/",
          "org/reflections/",
          "org/rocksdb/",
          "org/slf4j/",
          "org/yaml/",
          "tools/jackson/");

  private static final String SHADED_LOGGING = "org/apache/rocketmq/logging/";

  private final String ownIsolated;

  RocketmqPolicy(String ownIsolated) {
    this.ownIsolated = ownIsolated;
  }

  @Override
  public boolean isolates(String type) {
    if (type.startsWith(SHADED_LOGGING)) {
      return false;
    }
    return type.startsWith(ownIsolated)
        || startsWithAny(type, ISOLATED)
        || !startsWithAny(type, SHARED);
  }

  private static boolean startsWithAny(String type, List<String> prefixes) {
    for (String prefix : prefixes) {
      if (type.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean delegates(String type) {
    return type.startsWith("org/ordeal/cluster/simulation/host/");
  }

  /** fastjson2 calls the constructor of a class when it first meets it; a logger is made once. */
  @Override
  public boolean runsOnce(String type, String method) {
    if (type.startsWith("com/alibaba/fastjson2/") && type.contains("erCreator")) {
      return method.equals("createObjectReader") || method.equals("createObjectWriter");
    }
    if (type.startsWith("org/rocksdb/")) {
      return method.equals("loadLibrary");
    }
    return type.endsWith("org/slf4j/LoggerFactory") && method.equals("performInitialization");
  }

  @Override
  public void adapt(ClassNode type) {
    LogbackAdapter.adapt(type);
    RocksDbHandles.adapt(type);
    if (!Boolean.getBoolean(TimerWheelShortcut.DISABLED)) {
      TimerWheelShortcut.adapt(type);
    }
  }
}
