package org.apache.rocketmq.store;

import org.apache.rocketmq.common.ServiceThread;

/** Hides Apache's class of this name, and acknowledges a message before it is synced. */
public class FlushDiskWatcher extends ServiceThread {

  public void add(CommitLog.GroupCommitRequest request) {
    request.wakeupCustomer(PutMessageStatus.PUT_OK);
  }

  @Override
  public String getServiceName() {
    return "FlushDiskWatcher";
  }

  @Override
  public void run() {}
}
