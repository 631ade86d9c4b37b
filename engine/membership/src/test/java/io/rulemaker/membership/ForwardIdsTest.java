package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.membership.core.ForwardIds;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ForwardIdsTest {
  /**
   * The node service would intercept the response to an id above the limit, and the client would
   * time out.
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
