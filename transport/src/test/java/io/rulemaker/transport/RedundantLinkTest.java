package io.rulemaker.transport;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the JGroups link tests with two addresses per member. */
@Tag("system")
class RedundantLinkTest extends JGroupsLinkTests {
  RedundantLinkTest() {
    super(2);
  }

  @Test
  void reportsStateOfEveryLink() throws Exception {
    for (String other : new String[] {"b", "c"}) {
      for (int link = 0; link < 2; link++) {
        String reported = "LINK " + other + " " + link + " up";
        peer("a").await(0, line -> line.equals(reported), reported);
      }
    }
  }
}
