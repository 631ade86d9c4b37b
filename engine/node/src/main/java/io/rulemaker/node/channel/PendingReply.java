package io.rulemaker.node.channel;

import io.rulemaker.membership.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Waits for a reply that the local member produces on its own thread. */
public final class PendingReply {
  private PendingReply() {}

  /**
   * Submits a request and waits for the reply.
   *
   * @param question submits the request to the member, given the callback for its reply
   * @return the reply; null on timeout or if the thread is interrupted because the service is
   *     shutting down
   */
  public static Reply get(Consumer<Consumer<Reply>> question, long timeoutMs) {
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    question.accept(answer::complete);
    try {
      return answer.get(timeoutMs, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    } catch (ExecutionException e) {
      throw new IllegalStateException("a pending reply never completes exceptionally", e);
    }
  }
}
