package org.ordeal.workloads;

import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.apache.rocketmq.client.exception.MQClientException;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.features.TransactionSender;

/**
 * Transactional messages, some committed, some rolled back, some left open until the broker asks;
 * followers look at what is to be seen meanwhile.
 */
public final class TransactionsWorkload extends DescribedWorkload {

  private static final String GROUP = "ordeal-transactions";

  public TransactionsWorkload() {
    super(
        "transactions",
        "Sends transactional messages that are committed, rolled back or left open until the"
            + " broker asks: only committed messages are delivered, and all of them.",
        new LoadDefaults(200, 2, 1, 4, 2),
        List.of("transactions", "availability"));
  }

  /** The defaults of Apache's broker, 6 s and 30 s, would make a run wait for minutes. */
  @Override
  public Map<String, String> brokerProperties() {
    return Map.of(
        "transactionTimeOut", "3000",
        "transactionCheckInterval", "2000",
        "transactionCheckMax", "1000");
  }

  @Override
  public boolean holdsMessages() {
    return true;
  }

  @Override
  public ClientProgram program(ClientEnvironment environment) {
    return (load, random) -> new Transactions(environment, load, random);
  }

  private static final class Transactions extends SendTraffic {
    private static final TransactionSender.Fate[] FATES = TransactionSender.Fate.values();
    private final TransactionSender sender;

    Transactions(ClientEnvironment environment, Request.Load load, RandomGenerator random)
        throws MQClientException {
      super(environment, load, random);
      this.sender =
          new TransactionSender(
              environment,
              GROUP,
              "transactions-" + load.seed(),
              load.layout().topics(),
              sizes(),
              Math.toIntExact(load.sendTimeoutMillis()));
    }

    @Override
    ClientProgram.Step step(Layout.Queue queue) {
      // Three of four decide at once.
      int kind = random.nextInt(8);
      TransactionSender.Fate fate = kind < 4 ? FATES[0] : kind < 6 ? FATES[1] : FATES[kind - 4];
      return process -> sender.transact(process, queue.topic(), fate);
    }

    @Override
    public void close() {
      sender.close();
    }
  }
}
