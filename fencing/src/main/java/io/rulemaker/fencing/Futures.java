package io.rulemaker.fencing;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Asynchronous list operations. */
final class Futures {
  private Futures() {}

  /** Returns the items that pass a test, in their original order. All tests run concurrently. */
  static <T> CompletableFuture<List<T>> filter(
      List<T> items, Function<T, CompletableFuture<Boolean>> test) {
    CompletableFuture<List<T>> passed = completedFuture(new ArrayList<>());
    for (T item : items) {
      passed =
          passed.thenCombine(test.apply(item), (all, passes) -> passes ? append(all, item) : all);
    }
    return passed;
  }

  /** Runs a step for each item sequentially and returns the results in the same order. */
  static <T, R> CompletableFuture<List<R>> inSequence(
      List<T> items, Function<T, CompletableFuture<R>> step) {
    CompletableFuture<List<R>> results = completedFuture(new ArrayList<>());
    for (T item : items) {
      results =
          results.thenCompose(list -> step.apply(item).thenApply(result -> append(list, result)));
    }
    return results;
  }

  private static <T> List<T> append(List<T> list, T item) {
    list.add(item);
    return list;
  }
}
