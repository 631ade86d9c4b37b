package io.rulemaker.transport.jgroups;

/** Learns of two live instances of one node, such as a virtual machine and its clone. */
interface DuplicateListener {
  /** Called on a member that has refused the instance of a node at the given address. */
  default void refusedDuplicate(String node, String address) {}

  /** Called on the instance that a member has refused. */
  default void refusedAsDuplicate() {}
}
