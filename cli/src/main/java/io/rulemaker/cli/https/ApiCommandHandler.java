package io.rulemaker.cli.https;

import com.sun.net.httpserver.HttpExchange;
import io.rulemaker.cli.channel.LiveClient;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.io.IOException;
import java.util.Optional;

/**
 * Handles commands from programmatic clients. Request and response are envelopes, as on the local
 * socket.
 */
final class ApiCommandHandler {
  private final String node;
  private final MemberCommandSubmitter asking;
  private final WireFormat wire = new WireFormat();
  private final RequestBodyReader bodies;

  ApiCommandHandler(String node, MemberCommandSubmitter asking, RequestBodyReader bodies) {
    this.node = node;
    this.asking = asking;
    this.bodies = bodies;
  }

  /** Handles a request from an operator. */
  Answer answer(HttpExchange exchange, User user) throws HttpError, IOException {
    Envelope question = bodies.read(exchange, this::parse);
    if (!(question.message() instanceof Command command)) {
      throw new HttpError(HttpError.BAD_REQUEST, "only commands are taken here");
    }
    String who = user.name() + " over https";
    Reply reply = StateCache.ask(asking, user.name(), signed(command, who), LiveClient.TIMEOUT_MS);
    if (reply == null) {
      throw new HttpError(
          HttpError.GATEWAY_TIMEOUT,
          "the member did not answer in time; whether it was done is unknown");
    }
    return new Answer(200, Answer.JSON, wire.write(new Envelope(node, question.number(), reply)));
  }

  private Envelope parse(byte[] body) throws HttpError {
    try {
      Optional<Envelope> envelope = wire.read(body);
      return envelope.orElseThrow(
          () ->
              new HttpError(
                  HttpError.BAD_REQUEST,
                  "this command is not known here; is the program of another version?"));
    } catch (WireFormat.WireException e) {
      throw new HttpError(HttpError.BAD_REQUEST, e.getMessage(), e);
    }
  }

  /**
   * Adds the authenticated user to a configuration change, alongside the author specified by the
   * client.
   */
  static Command signed(Command command, String who) {
    return command instanceof Command.ChangeConfiguration change
        ? change.withOriginUser(who)
        : command;
  }
}
