package io.rulemaker.cib.value;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HashOrderTest {
  /** The expected orders were observed in decisions of {@code crm_simulate}. */
  @Test
  void ordersSmallKeySetsByHashSlot() {
    assertEquals(List.of("pcmk-4", "pcmk-1"), HashOrder.of(List.of("pcmk-1", "pcmk-4")));
    assertEquals(List.of("guest1", "1", "2"), HashOrder.of(List.of("1", "2", "guest1")));
  }

  /** The expected order is that of {@code g_hash_table_foreach} in GLib 2.74.6. */
  @Test
  void matchesGlibAfterTableHasGrown() {
    List<String> keys = IntStream.rangeClosed(1, 20).mapToObj(String::valueOf).toList();
    assertEquals(
        "9 12 20 15 1 18 4 7 10 13 16 2 19 5 8 11 14 17 3 6", String.join(" ", HashOrder.of(keys)));
  }

  @Test
  void keepsAllKeysWhenTableGrows() {
    List<String> keys = IntStream.range(0, 1000).mapToObj(i -> "node" + i).toList();
    List<String> order = HashOrder.of(keys);
    assertEquals(keys.size(), order.size());
    assertEquals(new HashSet<>(keys), new HashSet<>(order));
  }
}
