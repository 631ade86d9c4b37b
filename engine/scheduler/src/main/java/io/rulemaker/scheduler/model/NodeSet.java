package io.rulemaker.scheduler.model;

import java.util.AbstractSet;
import java.util.BitSet;
import java.util.Collections;
import java.util.Iterator;

/**
 * A set of nodes of one cluster, stored as a bit set and iterated in node list order. The compact
 * form matters because every resource tracks the nodes on which its state is known, usually all
 * nodes.
 */
final class NodeSet extends AbstractSet<Node> {
  private final BitSet members = new BitSet();
  private NodeList nodes;

  @Override
  public boolean add(Node node) {
    if (members.get(node.index)) {
      return false;
    }
    nodes = node.list;
    members.set(node.index);
    return true;
  }

  @Override
  public boolean contains(Object other) {
    return other instanceof Node node && members.get(node.index);
  }

  @Override
  public int size() {
    return members.cardinality();
  }

  @Override
  public boolean isEmpty() {
    return members.isEmpty();
  }

  @Override
  public Iterator<Node> iterator() {
    return isEmpty()
        ? Collections.emptyIterator()
        : nodes.stream().filter(this::contains).iterator();
  }
}
