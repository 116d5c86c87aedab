package org.ordeal.stores;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Initializes Apache's broker on a store, starts its message store, and pulls each offset of each
 * queue. The broker's servers, its replication and its delivery of delays are not started. It runs
 * on the jars of any release, so it uses only reflection and the JDK, and has no nested classes.
 */
public final class LoaderProgram {
  /** The suffix of the file that answers a property file. */
  static final String ANSWER = ".answer";

  private static final String APACHE = "org.apache.rocketmq.";

  private final Map<String, Method> methods = new HashMap<>();
  private final List<String> answer = new ArrayList<>();
  private long tagOfEntry;

  /** A shutdown mostly sleeps, so the next store does not wait for it. */
  private final List<Thread> shutdowns;

  private LoaderProgram(List<Thread> shutdowns) {
    this.shutdowns = shutdowns;
  }

  /** Takes one property file for each store, and ends with its standard input at the latest. */
  public static void main(String[] files) {
    Thread.ofPlatform().daemon().start(LoaderProgram::endWithParent);
    List<Thread> shutdowns = new ArrayList<>();
    try {
      for (String file : files) {
        Properties settings = new Properties();
        try (InputStream in = Files.newInputStream(Path.of(file))) {
          settings.load(in);
        }
        Files.write(Path.of(file + ANSWER), new LoaderProgram(shutdowns).load(settings));
      }
      for (Thread shutdown : shutdowns) {
        shutdown.join();
      }
    } catch (IOException
        | InterruptedException
        | ReflectiveOperationException
        | RuntimeException
        | LinkageError failure) {
      System.err.println(failure);
      Runtime.getRuntime().halt(1);
    }
    Runtime.getRuntime().halt(0);
  }

  private static void endWithParent() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException closed) {
      // The parent has ended too.
    }
    Runtime.getRuntime().halt(1);
  }

  private List<String> load(Properties settings) throws ReflectiveOperationException {
    settings.putAll(
        Map.of(
            "brokerIP1", "127.0.0.1",
            "brokerIP2", "127.0.0.1",
            "bindAddress", "127.0.0.1",
            "fileReservedTime", "1000000",
            "cleanFileForciblyEnable", "false",
            "cleanResourceInterval", "100000000"));
    // 4.x delivers delayed messages as soon as the store of a master starts.
    boolean before5 = !Class.forName(APACHE + "store.ha.HAService").isInterface();
    settings.put("brokerRole", before5 ? "SLAVE" : "ASYNC_MASTER");
    List<Object> configs = new ArrayList<>();
    for (String name :
        List.of(
            "common.BrokerConfig",
            "remoting.netty.NettyServerConfig",
            "remoting.netty.NettyClientConfig",
            "store.config.MessageStoreConfig")) {
      configs.add(Class.forName(APACHE + name).getConstructor().newInstance());
      Class.forName(APACHE + "common.MixAll")
          .getMethod("properties2Object", Properties.class, Object.class)
          .invoke(null, settings, configs.getLast());
    }
    Object broker =
        Class.forName(APACHE + "broker.BrokerController")
            .getConstructor(configs.stream().map(Object::getClass).toArray(Class<?>[]::new))
            .newInstance(configs.toArray());
    try {
      if (!(Boolean) get(broker, "initialize")) {
        return List.of("BrokerController.initialize() returns false");
      }
      Object store = get(broker, "getMessageStore");
      boolean dledger = settings.containsKey("dLegerPeers");
      if (dledger) {
        // Its server would listen on all addresses, and wait for an election.
        field(store, "shutdown").set(store, false);
      } else {
        start(store, before5);
      }
      serve(store);
      offsets(broker);
      for (Object owner : List.of(broker, store)) {
        save(owner);
      }
      ((Map<?, ?>) get(get(broker, "getTopicConfigManager"), "getTopicConfigTable"))
          .keySet()
          .forEach(topic -> answer.add("topic\t" + topic));
      if (!dledger) {
        shutdowns.add(Thread.ofPlatform().start(() -> shutDown(store)));
      }
      return answer;
    } catch (InvocationTargetException refused) {
      return List.of(String.valueOf(refused.getCause()).replaceAll("\\s+", " "));
    }
  }

  private void shutDown(Object store) {
    try {
      call(store, "shutdown");
    } catch (ReflectiveOperationException failed) {
      // The store is then as after a crash, which the check that follows takes into account.
      System.err.println(failed);
    }
  }

  /** Starts the store without its port for slaves, which would listen on all addresses. */
  private void start(Object store, boolean before5) throws ReflectiveOperationException {
    Field replication = field(store, "haService");
    if (before5) {
      Object acceptor = read(read(store, "haService"), "acceptSocketService");
      field(acceptor, "socketAddressListen")
          .set(acceptor, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    } else {
      Class<?>[] type = {replication.getType()};
      replication.set(
          store, Proxy.newProxyInstance(type[0].getClassLoader(), type, (_, _, _) -> null));
    }
    call(store, "start");
  }

  private void serve(Object store) throws ReflectiveOperationException {
    Class<?>[] type = {Class.forName(APACHE + "store.MessageFilter")};
    Object filter =
        Proxy.newProxyInstance(
            type[0].getClassLoader(),
            type,
            (_, method, arguments) -> {
              if (method.getName().equals("isMatchedByConsumeQueue")
                  && arguments[0] instanceof Long tag) {
                tagOfEntry = tag;
              }
              return true;
            });
    for (var ofTopic : Map.copyOf((Map<?, ?>) get(store, "getConsumeQueueTable")).entrySet()) {
      Object topic = ofTopic.getKey();
      for (Object queue : List.copyOf(((Map<?, ?>) ofTopic.getValue()).keySet())) {
        long end = (Long) get(store, "getMaxOffsetInQueue", topic, queue);
        long served = 0;
        for (long at = (Long) get(store, "getMinOffsetInQueue", topic, queue); at < end; at++) {
          served += serves(store, topic, queue, at, filter) ? 1 : 0;
        }
        answer.add("queue\t%s/%s\t%s\t%s".formatted(topic, queue, served, end));
      }
    }
  }

  private boolean serves(Object store, Object topic, Object queue, long offset, Object filter)
      throws ReflectiveOperationException {
    Object result;
    try {
      result = get(store, "getMessage", "trial", topic, queue, offset, 1, filter);
    } catch (InvocationTargetException failedPull) {
      return false;
    }
    List<?> buffers = (List<?>) get(result, "getMessageBufferList");
    Object message = buffers.isEmpty() ? null : decode((ByteBuffer) buffers.getFirst());
    call(result, "release");
    if (message == null
        || !topic.equals(get(message, "getTopic"))
        || !queue.equals(get(message, "getQueueId"))
        || offset != (Long) get(message, "getQueueOffset")) {
      return false;
    }
    CRC32 crc = new CRC32();
    crc.update((byte[]) get(message, "getBody"));
    long checksum = crc.getValue() & Integer.MAX_VALUE;
    boolean tagged =
        topic.equals("SCHEDULE_TOPIC_XXXX")
            || tagOfEntry == Objects.hashCode(call(message, "getTags"));
    return tagged && checksum == (Integer) get(message, "getBodyCRC");
  }

  /** Returns null for bytes that a client cannot decode. */
  private @Nullable Object decode(ByteBuffer bytes) throws ReflectiveOperationException {
    Method decode = method(Class.forName(APACHE + "common.message.MessageDecoder"), "decode", 3);
    Object message = decode.invoke(null, bytes, true, false);
    if (message != null && call(message, "getBody") == null) {
      call(message, "setBody", (Object) new byte[0]);
    }
    return message;
  }

  /** Lets the tables that an object has write their files. A broker only logs a failure. */
  private void save(Object owner) throws ReflectiveOperationException {
    Class<?> table = Class.forName(APACHE + "common.ConfigManager");
    for (Field field : owner.getClass().getDeclaredFields()) {
      // Some releases declare a table by an interface, so the value decides.
      Object value = read(owner, field.getName());
      if (table.isInstance(value)) {
        File file = new File((String) get(value, "configFilePath"));
        boolean _ = file.setLastModified(0);
        call(value, "persist");
        if (file.isDirectory() || (file.exists() && file.lastModified() == 0)) {
          answer.add("it cannot save " + file.getName());
        }
      }
    }
  }

  private void offsets(Object broker) throws ReflectiveOperationException {
    Object table = get(get(broker, "getConsumerOffsetManager"), "getOffsetTable");
    for (var ofGroup : ((Map<?, ?>) table).entrySet()) {
      String[] names = ofGroup.getKey().toString().split("@", 2);
      ((Map<?, ?>) ofGroup.getValue())
          .forEach(
              (queue, offset) ->
                  answer.add(
                      "offset\t%s@%s/%s\t%s"
                          .formatted(names[names.length - 1], names[0], queue, offset)));
    }
  }

  private Object get(Object target, String name, Object... arguments)
      throws ReflectiveOperationException {
    return Objects.requireNonNull(call(target, name, arguments), name);
  }

  private @Nullable Object call(Object target, String name, Object... arguments)
      throws ReflectiveOperationException {
    return method(target.getClass(), name, arguments.length).invoke(target, arguments);
  }

  private Method method(Class<?> type, String name, int parameters) throws NoSuchMethodException {
    String key = type.getName() + "." + name + parameters;
    if (!methods.containsKey(key)) {
      for (Method method : type.getMethods()) {
        if (method.getName().equals(name) && method.getParameterCount() == parameters) {
          methods.put(key, method);
        }
      }
    }
    Method method = methods.get(key);
    if (method == null) {
      throw new NoSuchMethodException(key);
    }
    return method;
  }

  private static Object read(Object target, String name) throws ReflectiveOperationException {
    return field(target, name).get(target);
  }

  private static Field field(Object target, String name) throws NoSuchFieldException {
    Field field = target.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
