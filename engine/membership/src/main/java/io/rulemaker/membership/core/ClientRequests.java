package io.rulemaker.membership.core;

import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The requests of this node's clients that are waiting for the leader's reply. */
public final class ClientRequests {
  private static final Reply LEADER_LOST =
      new Reply.Refused(
          Reply.Kind.NO_LEADER,
          "the leader was lost before it answered, and may have carried out the command;"
              + " check the status, then try again");

  private final Outbox out;
  private final ForwardIds ids;
  private final Map<Long, Command> pending = new LinkedHashMap<>();
  private final Map<Long, Runnable> onSuccess = new HashMap<>();

  public ClientRequests(Outbox out, String instance) {
    this.out = out;
    this.ids = new ForwardIds(instance);
  }

  /** Registers a command that this node executes as leader. Returns the callback for the reply. */
  public Consumer<Reply> register(long request, Command command) {
    pending.put(request, command);
    return reply -> complete(request, reply);
  }

  /** Runs a callback if a request is answered with {@link Reply.Done}. */
  public void whenDone(long request, Runnable callback) {
    onSuccess.put(request, callback);
  }

  public void forward(long request, Command command, String leader) {
    pending.put(request, command);
    out.send(leader, new MemberMessage.ForwardRequest(ids.idOf(request), command));
  }

  /**
   * Relays the leader's reply to the client. Returns the forwarded command, or null if it is not
   * pending.
   */
  public @Nullable Command relay(long id, Reply reply) {
    return complete(ids.requestOf(id), reply);
  }

  private @Nullable Command complete(long request, Reply reply) {
    Command command = pending.get(request);
    if (command != null) {
      reply(request, reply);
    }
    return command;
  }

  /** Replies to a client, whether or not its request is pending. */
  public void reply(long request, Reply reply) {
    pending.remove(request);
    Runnable callback = onSuccess.remove(request);
    if (callback != null && reply instanceof Reply.Done) {
      callback.run();
    }
    out.add(new MemberOutput.ClientResponse(request, reply));
  }

  /** Fails all pending requests because the leader was lost. */
  public void handleLeaderLoss() {
    List.copyOf(pending.keySet()).forEach(request -> reply(request, LEADER_LOST));
  }
}
