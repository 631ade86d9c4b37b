package io.rulemaker.transport;

import org.junit.jupiter.api.Tag;

/** Runs the JGroups link tests with one address per member. */
@Tag("system")
class JGroupsLinkTest extends JGroupsLinkTests {
  JGroupsLinkTest() {
    super(1);
  }
}
