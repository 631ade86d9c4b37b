package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.membership.core.ForwardIds;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ForwardIdsTest {
  /**
   * IDs above the limit are reserved for the node service's own requests, so a client would never
   * get its response.
   */
  @Test
  void keepsForwardIdsBelowLimitForAnyInstance() {
    for (byte i = 0; i < 100; i++) {
      ForwardIds ids = new ForwardIds(UUID.nameUUIDFromBytes(new byte[] {i}).toString());
      long id = ids.idOf(1_000_000);
      assertTrue(id > 0 && id < ForwardIds.LIMIT, ids::toString);
      assertEquals(1_000_000, ids.requestOf(id));
    }
  }
}
