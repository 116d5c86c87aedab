package org.ordeal.broker.admin;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.statistics.TrafficMeter;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.settings.PropertyFile;

/** Serves a broker's settings (26) and runtime statistics (28). */
record BrokerInfoHandler(BrokerContext node) {

  /** KVTable of the whole broker. */
  Command runtime() {
    var body = Bodies.object();
    var table = body.putObject("table");
    new TreeMap<>(statistics()).forEach(table::put);
    return Command.success(body);
  }

  private Map<String, String> statistics() {
    var counters = node.counters();
    var status = node.replica().status();
    var role = node.replica().role();
    var info = new LinkedHashMap<String, String>();
    info.put("brokerVersion", Integer.toString(Command.VERSION));
    info.put("brokerVersionDesc", "V5_5_1");
    info.put("bootTimestamp", Long.toString(counters.startedMillis));
    info.put("brokerActive", Boolean.toString(role.leads()));
    info.put("runtime", runtime(node.clock().millis() - counters.startedMillis));
    info.put("putTps", rate(counters.putMessages));
    info.put("getTransferredTps", rate(counters.gotMessages));
    info.put("getFoundTps", rate(counters.gotMessages));
    info.put("getMissTps", "0.0 0.0 0.0");
    info.put("getTotalTps", rate(counters.gotMessages));
    info.put("msgPutTotalTodayNow", Long.toString(counters.putMessages.sum()));
    info.put("msgGetTotalTodayNow", Long.toString(counters.gotMessages.sum()));
    info.put("putMessageTimesTotal", Long.toString(counters.putMessages.sum()));
    info.put("putMessageSizeTotal", Long.toString(counters.putBytes.sum()));
    info.put("putMessageFailedTimes", Long.toString(counters.putFailed.sum()));
    long put = counters.putMessages.sum();
    info.put(
        "putMessageAverageSize",
        Double.toString(put == 0 ? 0 : (double) counters.putBytes.sum() / put));
    for (var zero : ZEROES) {
      info.put(zero, "0");
    }
    info.put("putMessageDistributeTime", "null"); // Apache's exporter fails without the key.
    info.put("timerEnqueueTps", "0.0");
    info.put("timerDequeueTps", "0.0");
    info.put("sendThreadPoolQueueCapacity", "10000");
    info.put("pullThreadPoolQueueCapacity", "100000");
    info.put("litePullThreadPoolQueueCapacity", "100000");
    info.put("queryThreadPoolQueueCapacity", "20000");
    info.put("EndTransactionThreadPoolQueueCapacity", "100000");
    info.put("commitLogMinOffset", Long.toString(status.minCommitLogOffset()));
    info.put("commitLogMaxOffset", Long.toString(status.maxCommitLogOffset()));
    info.put(
        "remainHowManyDataToFlush",
        Math.max(0, status.maxCommitLogOffset() - status.stableCommitLogOffset()) + " B");
    var ratio = Double.toString(Math.round(status.diskUsedRatio() * 100) / 100.0);
    info.put("commitLogDiskRatio", ratio);
    info.put("commitLogDiskRatio_" + node.settings().commitLog(), ratio);
    info.put("consumeQueueDiskRatio", ratio);
    var disk = node.settings().root().toFile();
    info.put("commitLogDirCapacity", capacity(disk));
    info.put("earliestMessageTimeStamp", Long.toString(node.replica().earliestStoreTime()));
    info.put("ordealNode", node.settings().self());
    info.put("ordealRole", role.role().name());
    info.put("ordealTerm", Long.toString(role.term()));
    info.put("ordealLeader", role.leader() == null ? "" : role.leader());
    info.put("ordealCommittedIndex", Long.toString(status.committedIndex()));
    info.put("ordealAppliedIndex", Long.toString(status.appliedIndex()));
    info.put("ordealFailure", role.failure() == null ? "" : role.failure());
    return info;
  }

  /** Statistics of Apache's broker that are always 0 here. */
  private static final List<String> ZEROES =
      List.of(
          "EndTransactionQueueSize",
          "dispatchBehindBytes",
          "dispatchMaxBuffer",
          "getMessageEntireTimeMax",
          "litePullThreadPoolQueueHeadWaitTimeMills",
          "litePullThreadPoolQueueSize",
          "msgGetTotalTodayMorning",
          "msgGetTotalYesterdayMorning",
          "msgPutTotalTodayMorning",
          "msgPutTotalYesterdayMorning",
          "pageCacheLockTimeMills",
          "pullThreadPoolQueueHeadWaitTimeMills",
          "pullThreadPoolQueueSize",
          "putMessageEntireTimeMax",
          "queryThreadPoolQueueHeadWaitTimeMills",
          "queryThreadPoolQueueSize",
          "remainTransientStoreBufferNumbs",
          "sendThreadPoolQueueHeadWaitTimeMills",
          "sendThreadPoolQueueSize",
          "startAcceptSendRequestTimeStamp",
          "timerCongestNum",
          "timerOffsetBehind",
          "timerReadBehind");

  private String rate(TrafficMeter meter) {
    double value = meter.lastTenSeconds(node.clock().nanos()).perSecond();
    return value + " " + value + " " + value;
  }

  private static String runtime(long millis) {
    long seconds = millis / 1000;
    return "[ %d days, %d hours, %d minutes, %d seconds ]"
        .formatted(seconds / 86_400, seconds / 3600 % 24, seconds / 60 % 60, seconds % 60);
  }

  private static String capacity(File disk) {
    return String.format(
        Locale.ROOT,
        "Total : %.1f GiB, Free : %.1f GiB.",
        disk.getTotalSpace() / 0x1p30,
        disk.getFreeSpace() / 0x1p30);
  }

  /** The effective settings, as a property file. */
  void configuration(Exchange exchange) {
    var effective = new TreeMap<>(node.settings().effective());
    // As Apache's broker does, what the role decides is told as it is now; the term is our own.
    var role = node.replica().role();
    effective.put("brokerRole", role.leads() ? "SYNC_MASTER" : "SLAVE");
    effective.put("brokerId", Long.toString(node.brokerId()));
    effective.put("term", Long.toString(role.term()));
    var body = PropertyFile.format(effective).getBytes(StandardCharsets.UTF_8);
    exchange.reply(Command.success(body).withField("version", "0"));
  }
}
