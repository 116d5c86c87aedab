summary: A member votes for a candidate without comparing the candidate's log with its own.
promise: A new leader has everything that was acknowledged.
anomalies: [lost, truncated, unreadable, divergence]
from: [dledger#52, rocketmq#2178]
code:
  edits:
    - file: PeerServer.java
      find: server.registerProcessor(new RequestVoteRequestProcessor(threads));
      replace: |
        server.registerProcessor(
            new RequestVoteRequestProcessor(threads) {
              @Override
              public com.google.protobuf.Message processRequest0(
                  com.alipay.sofa.jraft.rpc.RaftServerService service,
                  com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest request,
                  com.alipay.sofa.jraft.rpc.RpcRequestClosure done) {
                org.ordeal.mutants.Reached.mark();
                var endless = request.toBuilder().setLastLogTerm(Long.MAX_VALUE).build();
                return super.processRequest0(service, endless, done);
              }
            });
  proof: org.ordeal.replication.LostDiskIT#shouldNotElectWhoLagsByTheVoteOfAMemberThatHasAll
run:
  load: {workload: durability}
  faults:
    schedule:
      seed: 1
      durationMillis: 16000
      faults:
        # A member that lags comes back when the leader dies, and asks the one that has everything.
        - {atMillis: 2000, durationMillis: 4000, fault: pause, target: follower, nodes: [], attributes: {}}
        - {atMillis: 5800, durationMillis: 5000, fault: kill, target: leader, nodes: [], attributes: {}}
        - {atMillis: 5900, durationMillis: 1500, fault: pause, target: others, nodes: [], attributes: {}}
