package io.rulemaker.fencing;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Limits the number of concurrent actions per device and queues the rest (L-30).
 *
 * <p>The cluster repeats a request that times out. To keep a hanging device from collecting a
 * backlog of reboots, an action shares the result of an equal one that has not begun yet.
 *
 * @param <T> the result of an action
 */
final class DeviceSlots<T> {
  private final Map<String, Device> devices = new HashMap<>();

  /**
   * Everything that determines the effect of an action on a device.
   *
   * @param target the node; null for an action on the device itself
   */
  record Call(
      String agent, String action, String target, Map<String, String> parameters, long timeoutMs) {}

  private record Waiting<T>(Call call, Runnable begin, CompletableFuture<T> answer) {}

  private final class Device {
    int running;
    final Deque<Waiting<T>> waiting = new ArrayDeque<>();
    CompletableFuture<Void> vacancy = new CompletableFuture<>();

    /** Considers only the target's last action, so that "off, on, off" still ends with "off". */
    Optional<CompletableFuture<T>> answerOfEqual(Call call) {
      return waiting.stream()
          .filter(each -> Objects.equals(each.call().target(), call.target()))
          .reduce((first, second) -> second)
          .filter(last -> last.call().equals(call))
          .map(Waiting::answer);
    }
  }

  /**
   * Runs an action as soon as the device has a free slot.
   *
   * @param action called at most once, either on this thread or on the thread of the action that
   *     frees the slot
   */
  CompletableFuture<T> run(FenceDevice device, Call call, Supplier<CompletableFuture<T>> action) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    Runnable begin =
        () ->
            action
                .get()
                .whenComplete(
                    (result, problem) -> {
                      release(device.id());
                      if (problem != null) {
                        answer.completeExceptionally(problem);
                      } else {
                        answer.complete(result);
                      }
                    });
    synchronized (this) {
      Device state = devices.computeIfAbsent(device.id(), id -> new Device());
      int limit = device.actionLimit();
      if (limit > 0 && state.running >= limit) {
        Optional<CompletableFuture<T>> shared = state.answerOfEqual(call);
        if (shared.isEmpty()) {
          state.waiting.add(new Waiting<>(call, begin, answer));
        }
        return shared.orElse(answer);
      }
      state.running++;
    }
    begin.run();
    return answer;
  }

  /** Completes when a device has a free slot, without taking it. */
  synchronized CompletableFuture<Void> whenVacant(FenceDevice device) {
    Device state = devices.get(device.id());
    return state == null || device.actionLimit() <= 0 || state.running < device.actionLimit()
        ? CompletableFuture.completedFuture(null)
        : state.vacancy;
  }

  private void release(String id) {
    Waiting<T> next;
    CompletableFuture<Void> vacancy;
    synchronized (this) {
      Device state = devices.get(id);
      next = state.waiting.poll();
      vacancy = state.vacancy;
      if (next == null) {
        state.running--;
        state.vacancy = new CompletableFuture<>();
      }
    }
    if (next != null) {
      next.begin().run();
    } else {
      vacancy.complete(null);
    }
  }
}
