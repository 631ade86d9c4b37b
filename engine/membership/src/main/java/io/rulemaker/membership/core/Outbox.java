package io.rulemaker.membership.core;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Collects the outputs of a step. */
public final class Outbox {
  private List<MemberOutput> outputs = new ArrayList<>();
  private int failures;
  private long requests;

  public void add(MemberOutput output) {
    outputs.add(output);
  }

  public void send(String to, Message message) {
    add(new MemberOutput.Send(to, message));
  }

  public void sendAll(Collection<String> members, Message message) {
    members.forEach(member -> send(member, message));
  }

  public void broadcast(Message message) {
    add(new MemberOutput.Broadcast(message));
  }

  /** Writes a message for the operator to the log. */
  public void note(String text) {
    add(new MemberOutput.Publish(new Effect.Note(text)));
  }

  /** Returns a new ID for a request to the node service. */
  public long nextRequestId() {
    return ++requests;
  }

  public void timer(String name, long delayMs) {
    add(new MemberOutput.SetTimer(name, delayMs));
  }

  public void cancel(String timer) {
    add(new MemberOutput.CancelTimer(timer));
  }

  /** Logs an internal error. Returns the reply to send if the input was a client request. */
  public Reply failed(String instance, MemberInput input, Throwable cause) {
    String id = instance.substring(0, Math.min(8, instance.length())) + "-" + ++failures;
    add(new MemberOutput.Failed(id, input.getClass().getSimpleName(), cause));
    return Reply.invalid(
        "internal error, nothing was changed; search this node's log for '" + id + "'");
  }

  /** Drops the outputs of this step. The node must then exit, as if it had crashed earlier. */
  public void discard() {
    outputs.clear();
  }

  public List<MemberOutput> take() {
    List<MemberOutput> taken = outputs;
    outputs = new ArrayList<>();
    return taken;
  }
}
