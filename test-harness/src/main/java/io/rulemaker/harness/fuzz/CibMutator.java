package io.rulemaker.harness.fuzz;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.harness.generate.Elements;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Corrupts a CIB by flipping bits, by dropping, duplicating and moving elements, and by setting
 * extreme values.
 */
public record CibMutator(Random random) {
  private static final List<String> EXTREME_VALUES =
      List.of(
          "",
          "0",
          "-1",
          "1",
          "2147483647",
          "2147483648",
          "-9223372036854775808",
          "99999999999999999999999999",
          "INFINITY",
          "-INFINITY",
          "+INFINITY",
          "NaN",
          "1e9",
          "true",
          "false",
          "P99999999999Y",
          "\uFFFD",
          "#default",
          "%0%9",
          "(((((((((",
          ".*");

  /** Returns a corrupted copy of a CIB, serialized to bytes. */
  byte[] mutate(Element cib) {
    Element copy = cib.copy();
    int changes = 1 + random.nextInt(6);
    for (int i = 0; i < changes; i++) {
      change(copy);
    }
    byte[] bytes = CibWriter.write(copy).getBytes(StandardCharsets.UTF_8);
    if (random.nextInt(4) == 0) {
      int flips = 1 + random.nextInt(4);
      for (int i = 0; i < flips; i++) {
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
      }
    }
    return bytes;
  }

  /**
   * Applies one random mutation in place: drops, duplicates or moves an element, or changes an
   * attribute.
   */
  public void change(Element cib) {
    List<Element> all = Elements.find(cib, element -> true);
    Element target = all.get(random.nextInt(all.size()));
    Element other = all.get(random.nextInt(all.size()));
    switch (random.nextInt(6)) {
      case 0 -> {
        if (target != cib) {
          target.detach();
        }
      }
      case 1 -> {
        if (target.parent() != null) {
          target.parent().add(target.copy());
        }
      }
      case 2 -> {
        if (target.parent() != null && other.parent() != null) {
          other.parent().add(target.copy());
          target.detach();
        }
      }
      case 3 -> randomAttribute(target).ifPresent(name -> target.set(name, null));
      case 4 -> {
        Optional<String> attribute = randomAttribute(target);
        Optional<String> value = randomAttribute(other).map(other::get);
        attribute.ifPresent(name -> value.ifPresent(copied -> target.set(name, copied)));
      }
      default -> randomAttribute(target).ifPresent(name -> target.set(name, extremeValue()));
    }
  }

  private Optional<String> randomAttribute(Element element) {
    int count = element.attributeCount();
    return count == 0
        ? Optional.empty()
        : Optional.of(element.attributeName(random.nextInt(count)));
  }

  private String extremeValue() {
    return EXTREME_VALUES.get(random.nextInt(EXTREME_VALUES.size()));
  }
}
