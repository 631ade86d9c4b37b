package io.rulemaker.fencing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
  private final T withdrawnResult;

  /**
   * Everything that determines the effect of an action on a device.
   *
   * @param target the node; null for an action on the device itself
   */
  record Call(
      String agent, String action, String target, Map<String, String> parameters, long timeoutMs) {}

  /** An action, with one answer for each caller that still wants it. */
  private record Waiting<T>(
      Call call, Supplier<CompletableFuture<T>> action, List<CompletableFuture<T>> answers) {}

  private final class Device {
    int running;
    final Deque<Waiting<T>> waiting = new ArrayDeque<>();
    CompletableFuture<Void> vacancy = new CompletableFuture<>();

    /** Considers only the target's last action, so that "off, on, off" still ends with "off". */
    Optional<Waiting<T>> findEqual(Call call) {
      return waiting.stream()
          .filter(each -> Objects.equals(each.call().target(), call.target()))
          .reduce((first, second) -> second)
          .filter(last -> last.call().equals(call));
    }
  }

  /** Creates the slots, with the result that the caller of a withdrawn action receives. */
  DeviceSlots(T withdrawnResult) {
    this.withdrawnResult = withdrawnResult;
  }

  /**
   * Runs an action as soon as the device has a free slot.
   *
   * @param withdrawn completes when this caller no longer wants the action to begin
   * @param action called at most once, either on this thread or on the thread of the action that
   *     frees the slot
   */
  CompletableFuture<T> run(
      FenceDevice device,
      Call call,
      CompletionStage<?> withdrawn,
      Supplier<CompletableFuture<T>> action) {
    if (withdrawn.toCompletableFuture().isDone()) {
      return CompletableFuture.completedFuture(withdrawnResult);
    }
    CompletableFuture<T> answer = new CompletableFuture<>();
    Waiting<T> own = new Waiting<>(call, action, new ArrayList<>(List.of(answer)));
    if (takeSlotOrQueue(device, own)) {
      begin(device.id(), own);
    } else {
      withdrawn.thenRun(
          () -> {
            if (dequeue(device.id(), answer)) {
              answer.complete(withdrawnResult);
            }
          });
    }
    return answer;
  }

  private synchronized boolean takeSlotOrQueue(FenceDevice device, Waiting<T> own) {
    Device state = devices.computeIfAbsent(device.id(), id -> new Device());
    int limit = device.actionLimit();
    if (limit <= 0 || state.running < limit) {
      state.running++;
      return true;
    }
    state
        .findEqual(own.call())
        .ifPresentOrElse(
            equal -> equal.answers().addAll(own.answers()), () -> state.waiting.add(own));
    return false;
  }

  /** Removes a caller from the queue. Returns false if its action has begun. */
  private synchronized boolean dequeue(String id, CompletableFuture<T> answer) {
    Deque<Waiting<T>> waiting = devices.get(id).waiting;
    for (Waiting<T> each : waiting) {
      if (each.answers().remove(answer)) {
        waiting.removeIf(other -> other.answers().isEmpty());
        return true;
      }
    }
    return false;
  }

  private void begin(String id, Waiting<T> next) {
    next.action()
        .get()
        .whenComplete(
            (result, problem) -> {
              release(id);
              for (CompletableFuture<T> answer : next.answers()) {
                if (problem != null) {
                  answer.completeExceptionally(problem);
                } else {
                  answer.complete(result);
                }
              }
            });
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
      begin(id, next);
    } else {
      vacancy.complete(null);
    }
  }
}
