package org.ordeal.broker.node;

import java.util.concurrent.CompletableFuture;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.RoleView;

/**
 * Answers for the outcomes of appends; the documentation of {@link org.ordeal.broker} has the
 * table.
 */
public final class AppendResponses {
  /** Begins the remark of every answer that proves that nothing was stored. */
  public static final String NOT_STORED = "[NOT_STORED] ";

  /** Begins the remark of every answer that leaves the outcome open. */
  public static final String UNKNOWN = "[OUTCOME_UNKNOWN] ";

  private AppendResponses() {}

  public static Command answer(AppendOutcome outcome) {
    return switch (outcome) {
      case AppendOutcome.Appended _ -> Command.success();
      case AppendOutcome.NotStored(var cause, var reason) ->
          Command.answer(code(cause), NOT_STORED + reason);
      case AppendOutcome.Unknown(var reason) ->
          Command.answer(ResponseCode.SYSTEM_ERROR, UNKNOWN + reason);
    };
  }

  public static Command refused(int code, String reason) {
    return Command.answer(code, NOT_STORED + reason);
  }

  /** Returns the exception for a write that is refused before anything was tried. */
  public static BadRequestException refusal(int code, String reason) {
    return new BadRequestException(
        code, reason.startsWith(NOT_STORED) ? reason : NOT_STORED + reason);
  }

  /** Answers with the outcome of a change, once it is known. */
  public static void reply(Exchange exchange, CompletableFuture<AppendOutcome> change) {
    var _ = change.thenAccept(outcome -> exchange.reply(answer(outcome)));
  }

  public static String whoLeads(RoleView role) {
    if (role.failure() != null) {
      return role.self() + " serves no more: " + role.failure();
    }
    return role.leader() == null
        ? role.self() + " knows no leader in term " + role.term()
        : role.self() + " follows " + role.leader() + " in term " + role.term();
  }

  private static int code(AppendOutcome.Cause cause) {
    return switch (cause) {
      case NOT_LEADER, DISK_FULL, UNAVAILABLE -> ResponseCode.SERVICE_NOT_AVAILABLE;
      case BUSY -> ResponseCode.SYSTEM_BUSY;
      case ILLEGAL -> ResponseCode.MESSAGE_ILLEGAL;
    };
  }

  /** Answers with the answer of another process, or with an error that begins with this text. */
  public static void relay(Exchange exchange, CompletableFuture<Command> asked, String other) {
    var _ =
        asked
            .exceptionally(
                e -> Command.answer(ResponseCode.SYSTEM_ERROR, other + " did not answer: " + e))
            .thenAccept(exchange::reply);
  }
}
