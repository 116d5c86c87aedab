package org.ordeal.cluster.systems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Training run for an {@link AotCache}: a NameServer with a controller, brokers of each kind and a
 * client, all in one JVM. It runs on the jars of any release, so it uses only reflection and the
 * JDK, and has no nested classes.
 */
public final class ApacheTraining {

  private static final String APACHE = "org.apache.rocketmq.";
  private static final int NAME_SERVER = 21_876;
  private static final int CONTROLLER = 21_877;
  private static final long TIMEOUT_MILLIS = 90_000;

  private ApacheTraining() {}

  /** Trains in the current directory and ends the JVM. The argument is a loopback address. */
  public static void main(String[] arguments) throws InterruptedException {
    Thread training = Thread.ofPlatform().start(() -> train(arguments[0]));
    training.join(TIMEOUT_MILLIS);
    Runtime.getRuntime().halt(1);
  }

  @SuppressWarnings("CatchAndPrintStackTrace") // into the training's log
  private static void train(String host) {
    try {
      boolean controllers =
          ClassLoader.getSystemResource("org/apache/rocketmq/controller/Controller.class") != null;
      start(
          "namesrv.NamesrvStartup",
          host,
          NAME_SERVER,
          "enableControllerInNamesrv=true",
          "controllerDLegerGroup=g",
          "controllerDLegerPeers=n0-" + host + ":" + CONTROLLER,
          "controllerDLegerSelfId=n0",
          "mappedFileSize=1048576");
      start(
          "broker.BrokerStartup",
          host,
          21_911,
          "enableDLegerCommitLog=true",
          "dLegerGroup=g",
          "dLegerPeers=n0-" + host + ":21915",
          "dLegerSelfId=n0");
      start(
          "broker.BrokerStartup",
          host,
          21_921,
          "enableControllerMode=" + controllers,
          "controllerAddr=" + host + ":" + CONTROLLER);
      sendAndPull(host + ":" + NAME_SERVER);
      // The servers' own shutdown would take many seconds.
      Runtime.getRuntime().halt(0);
    } catch (IOException | ReflectiveOperationException e) {
      e.printStackTrace();
    }
  }

  private static void start(String server, String host, int port, String... properties)
      throws IOException, ReflectiveOperationException {
    Path home = Files.createDirectory(Path.of("node" + port).toAbsolutePath());
    String common =
        """
        listenPort=%1$d
        haListenPort=%2$d
        brokerName=b%1$d
        bindAddress=%3$s
        brokerIP1=%3$s
        brokerIP2=%3$s
        namesrvAddr=%3$s:%4$d
        storePathRootDir=node%1$d/store
        storePathCommitLog=node%1$d/store/commitlog
        controllerStorePath=node%1$d/store
        flushDiskType=SYNC_FLUSH
        mappedFileSizeCommitLog=1048576
        maxHashSlotNum=100
        maxIndexNum=1000
        diskMaxUsedSpaceRatio=95
        timerWheelEnable=false
        transactionMetricFlushInterval=100
        """
            .formatted(port, port + 1, host, NAME_SERVER);
    Path file = Files.writeString(home.resolve("conf"), common + String.join("\n", properties));
    Class.forName(APACHE + server)
        .getMethod("main", String[].class)
        .invoke(null, (Object) new String[] {"-c", file.toString()});
  }

  private static void sendAndPull(String nameServer) throws ReflectiveOperationException {
    Class<?> message = Class.forName(APACHE + "common.message.Message");
    Object producer = client("producer.DefaultMQProducer", nameServer);
    Object consumer = client("consumer.DefaultMQPullConsumer", nameServer);
    for (int i = 0; i < 16; i++) {
      Object sent =
          message
              .getConstructor(String.class, String.class, String.class, byte[].class)
              .newInstance("training", "tag", "key" + i, new byte[100]);
      Object result =
          producer.getClass().getMethod("send", message, long.class).invoke(producer, sent, 20_000);
      Object queue = result.getClass().getMethod("getMessageQueue").invoke(result);
      consumer
          .getClass()
          .getMethod("pull", queue.getClass(), String.class, long.class, int.class)
          .invoke(consumer, queue, "tag", 0, 32);
    }
  }

  private static Object client(String name, String nameServer) throws ReflectiveOperationException {
    Class<?> type = Class.forName(APACHE + "client." + name);
    Object client = type.getConstructor(String.class).newInstance(type.getSimpleName());
    type.getMethod("setNamesrvAddr", String.class).invoke(client, nameServer);
    type.getMethod("start").invoke(client);
    return client;
  }
}
