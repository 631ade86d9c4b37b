package io.rulemaker.transport;

/** Runs the JGroups link tests with one address per member. */
class JGroupsLinkTest extends JGroupsLinkTests {
  JGroupsLinkTest() {
    super(1);
  }
}
