package org.ordeal.entry;

import java.util.Arrays;
import java.util.Optional;
import org.ordeal.broker.BrokerMain;
import org.ordeal.nameserver.NameServerMain;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.settings.ServerLauncher;

/** Servers of the image, under the names of RocketMQ's scripts. */
enum Program {
  BROKER(new BrokerMain(), "broker.conf", RequestCode.GET_BROKER_RUNTIME_INFO),
  NAME_SERVER(new NameServerMain(), "namesrv.conf", RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER);

  @SuppressWarnings("ImmutableEnumChecker") // a launcher has no mutable state
  final ServerLauncher<?> launcher;

  private final String file;
  private final int question;

  Program(ServerLauncher<?> launcher, String file, int question) {
    this.launcher = launcher;
    this.file = file;
    this.question = question;
  }

  static Optional<Program> named(String command) {
    return Arrays.stream(values())
        .filter(each -> each.launcher.command().equals(command))
        .findFirst();
  }

  /** The file that is read where {@code -c} names none, in the directory of configurations. */
  String file() {
    return file;
  }

  /** Code of a request that changes nothing and that a healthy one answers. */
  int question() {
    return question;
  }
}
