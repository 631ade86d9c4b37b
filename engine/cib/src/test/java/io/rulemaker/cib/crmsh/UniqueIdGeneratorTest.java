package io.rulemaker.cib.crmsh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the IDs that the crmsh syntax leaves implicit. */
class UniqueIdGeneratorTest {
  private final UniqueIdGenerator ids = new UniqueIdGenerator(new Element("configuration"), null);

  @Test
  void numbersRepeatedIds() throws EditException {
    assertEquals(
        List.of("a-1", "a", "a-0", "a-2"),
        List.of(ids.of("a-1"), ids.of("a"), ids.of("a"), ids.of("a")));
  }

  @Test
  void rejectsExcessivelyLongIdPrefix() {
    assertThrows(EditException.class, () -> ids.of("a".repeat(400_000)));
  }
}
