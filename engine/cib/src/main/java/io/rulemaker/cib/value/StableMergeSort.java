package io.rulemaker.cib.value;

import java.util.Comparator;
import java.util.List;

/**
 * A stable top-down merge sort that accepts any comparator. Some comparisons in the specification,
 * such as those of clone instances and of history entries without call IDs, do not define a total
 * order. With such a comparator, the JDK sort may throw or return an implementation-dependent
 * result. Here the result is well defined: ranges are split at floor(n/2), and the left of two
 * equal elements comes first.
 */
public final class StableMergeSort {
  private StableMergeSort() {}

  /** Sorts a modifiable list in place. */
  public static <T> void sort(List<T> list, Comparator<? super T> order) {
    int size = list.size();
    if (size < 2) {
      return;
    }
    @SuppressWarnings("unchecked")
    T[] elements = (T[]) list.toArray();
    sort(elements, elements.clone(), 0, size, order);
    for (int i = 0; i < size; i++) {
      list.set(i, elements[i]);
    }
  }

  /**
   * Sorts the range [start, end) of the array {@code to}, using {@code from} as scratch space. Both
   * arrays must initially hold the same elements in that range.
   */
  private static <T> void sort(T[] to, T[] from, int start, int end, Comparator<? super T> order) {
    if (end - start < 2) {
      return;
    }
    int middle = start + (end - start) / 2;
    sort(from, to, start, middle, order);
    sort(from, to, middle, end, order);
    int left = start;
    int right = middle;
    for (int at = start; at < end; at++) {
      boolean takeLeft =
          right >= end || (left < middle && order.compare(from[left], from[right]) <= 0);
      to[at] = takeLeft ? from[left++] : from[right++];
    }
  }
}
