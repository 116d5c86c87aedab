package org.ordeal.replication;

import com.alipay.remoting.ConnectionEventType;
import com.alipay.remoting.RemotingCommand;
import com.alipay.remoting.RemotingContext;
import com.alipay.remoting.rpc.RpcServer;
import com.alipay.remoting.rpc.protocol.RpcCommandCode;
import com.alipay.remoting.rpc.protocol.RpcProtocol;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import com.alipay.remoting.rpc.protocol.RpcResponseProcessor;
import com.alipay.sofa.jraft.rpc.ProtobufMsgFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.rpc.impl.PingRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.alipay.sofa.jraft.util.NamedThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.api.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server that a member's peers talk to: JRaft's requests, and those of {@link PeerCalls}. It
 * listens on the address of the member's own name only.
 */
final class PeerServer {
  private static final Logger LOG = LoggerFactory.getLogger(PeerServer.class);
  private static final int RPC_THREADS = 8;
  private static final int BIND_TRIES = 50;
  private static final long BIND_PAUSE_MILLIS = 100;

  private PeerServer() {}

  /** Threads that answer peers; they end when they have nothing to do. */
  static ExecutorService threads(String id) {
    var threads =
        new ThreadPoolExecutor(
            RPC_THREADS,
            RPC_THREADS,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new NamedThreadFactory("raft-rpc-" + id + "-", true));
    threads.allowCoreThreadTimeOut(true);
    return threads;
  }

  /**
   * Listens for the peers. A port that is taken is asked for again for a while: DLedger's usual
   * ports (409xx) lie where Linux takes the ports of outgoing connections from, so any client of
   * this machine may hold one for a moment.
   *
   * @throws IOException with a message, where it cannot be had
   */
  static BoltRpcServer listen(
      Member member,
      ExecutorService threads,
      CommittedGuard guard,
      ElectionGuard elections,
      UnaryOperator<PeerMessage> answering)
      throws IOException {
    // As RaftRpcServerFactory does. A request that came before JRaft had told bolt how to read its
    // messages would be read as something else.
    ProtobufMsgFactory.load();
    var address = InetAddress.getByName(member.host()).getHostAddress();
    // Tries are counted, not seconds: a machine that stalls would use those up.
    for (int tries = 1; ; tries++) {
      Throwable cause = null;
      try {
        var bolt = new RpcServer(address, member.port(), true);
        // Bolt 1.6.12 closes its connections without waiting for its port to close. A peer that
        // connects in between would talk to a closed member for as long as the JVM lives.
        bolt.addConnectionEventProcessor(
            ConnectionEventType.CONNECT,
            (_, connection) -> {
              if (!bolt.isStarted()) {
                connection.close();
              }
            });
        var server = new BoltRpcServer(bolt);
        serveRaft(server, threads, guard, elections);
        PeerCalls.serve(server, answering);
        if (server.init(null)) {
          passAnswersOnAtOnce(bolt);
          return server;
        }
      } catch (RuntimeException e) {
        cause = e;
      }
      var taken = bindFailure(cause);
      if (taken == null || tries == BIND_TRIES) {
        throw cannotListen(member, address, cause);
      }
      if (tries == 1) {
        LOG.warn(
            "Member {} cannot listen for its peers on {}:{} yet ({}) and goes on trying for {} s.",
            member.id(),
            address,
            member.port(),
            taken.getMessage(),
            Duration.ofMillis(BIND_PAUSE_MILLIS).multipliedBy(BIND_TRIES).toSeconds());
      }
      pause(member, address);
    }
  }

  /**
   * Lets the thread that reads an answer give it to the executor of its callback. Bolt would put a
   * thread pool between them. The setting holds for the clients of this JVM too.
   */
  private static void passAnswersOnAtOnce(RpcServer bolt) {
    bolt.registerProcessor(
        RpcProtocol.PROTOCOL_CODE, RpcCommandCode.RPC_RESPONSE, new DirectAnswers());
    bolt.registerProcessor(
        RpcProtocolV2.PROTOCOL_CODE, RpcCommandCode.RPC_RESPONSE, new DirectAnswers());
  }

  private static final class DirectAnswers extends RpcResponseProcessor {
    @Override
    public void process(RemotingContext context, RemotingCommand answer, ExecutorService pool) {
      doProcess(context, answer);
    }
  }

  /**
   * Registers JRaft's processors as {@code RaftRpcServerFactory} does, with the guards first and
   * without those of its command line.
   */
  private static void serveRaft(
      BoltRpcServer server,
      ExecutorService threads,
      CommittedGuard guard,
      ElectionGuard elections) {
    server.registerConnectionClosedEventListener(guard);
    server.registerProcessor(guard);
    server.registerProcessor(new GetFileRequestProcessor(threads));
    server.registerProcessor(new InstallSnapshotRequestProcessor(threads));
    server.registerProcessor(elections.processor(threads));
    server.registerProcessor(new PingRequestProcessor(threads));
    server.registerProcessor(new TimeoutNowRequestProcessor(threads));
    server.registerProcessor(new ReadIndexRequestProcessor(threads));
  }

  /** Returns the system's error, from the JDK or from Netty's native transport. */
  private static @Nullable IOException bindFailure(@Nullable Throwable failure) {
    return failure == null || failure instanceof IOException
        ? (IOException) failure
        : bindFailure(failure.getCause());
  }

  private static void pause(Member member, String address) throws IOException {
    try {
      TimeUnit.MILLISECONDS.sleep(BIND_PAUSE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw cannotListen(member, address, e);
    }
  }

  private static IOException cannotListen(
      Member member, String address, @Nullable Throwable cause) {
    var taken = bindFailure(cause);
    return new IOException(
        "Member %s cannot listen for its peers on %s:%d%s. Is another process there, or a connection that goes out from this port ('ss -tanp' tells), or is the address not one of this machine?"
            .formatted(
                member.id(),
                address,
                member.port(),
                taken == null ? "" : ": " + taken.getMessage()),
        cause);
  }
}
