package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Score;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * Maps nodes to a score, a probe mode and an instance counter (PL-3). The table uses arrays,
 * because a scheduler run has an entry for every resource and node. Iterates in node list order. A
 * node that is absent from the table cannot be chosen and contributes nothing.
 */
public final class NodeTable implements Iterable<Node> {
  private static final byte ABSENT = 0;

  private final NodeList nodes;
  private int[] score;
  private byte[] mode;
  private int[] count;
  private int size;

  public NodeTable(NodeList nodes) {
    this.nodes = nodes;
    this.score = new int[nodes.size()];
    this.mode = new byte[nodes.size()];
  }

  private NodeTable(NodeTable other) {
    this.nodes = other.nodes;
    this.score = other.score.clone();
    this.mode = other.mode.clone();
    this.count = other.count == null ? null : other.count.clone();
    this.size = other.size;
  }

  public NodeTable copy() {
    return new NodeTable(this);
  }

  public boolean contains(Node node) {
    return node.index < mode.length && mode[node.index] != ABSENT;
  }

  /** Returns the score of a node, which must be present. */
  public int score(Node node) {
    return score[node.index];
  }

  /** Returns the score of a node, or -INFINITY if it is absent. */
  public int scoreOrBanned(Node node) {
    return contains(node) ? score[node.index] : -Score.INFINITY;
  }

  /** Inserts a node or overwrites its score. A new entry gets the node's default probe mode. */
  public void put(Node node, int value) {
    grow(node);
    if (mode[node.index] == ABSENT) {
      mode[node.index] = (byte) (node.baseDiscovery().ordinal() + 1);
      size++;
    }
    score[node.index] = value;
  }

  /** Adds to a node's score. An absent node is first inserted with its base score (PL-6). */
  public void add(Node node, int value) {
    if (!contains(node)) {
      put(node, node.baseScore());
    }
    score[node.index] = Score.add(score[node.index], value);
  }

  public void clear() {
    Arrays.fill(mode, ABSENT);
    size = 0;
  }

  /** Returns the probe mode of a node, which must be present. */
  public Discovery discovery(Node node) {
    return Discovery.values()[mode[node.index] - 1];
  }

  /** Sets the probe mode of a node that is present. */
  public void setDiscovery(Node node, Discovery discovery) {
    mode[node.index] = (byte) (discovery.ordinal() + 1);
  }

  /** Returns the instance counter of a node, or 0 if it has none. */
  public int count(Node node) {
    return count == null || node.index >= count.length ? 0 : count[node.index];
  }

  public void addCount(Node node, int delta) {
    grow(node);
    if (count == null) {
      count = new int[score.length];
    } else if (node.index >= count.length) {
      count = Arrays.copyOf(count, score.length);
    }
    count[node.index] += delta;
  }

  public void resetCounts() {
    count = null;
  }

  /** Iterates over the nodes in the table. Scores may be changed during iteration. */
  @Override
  public Iterator<Node> iterator() {
    return new Iterator<>() {
      private int position;

      @Override
      public boolean hasNext() {
        while (position < nodes.size() && !contains(nodes.get(position))) {
          position++;
        }
        return position < nodes.size();
      }

      @Override
      public Node next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        return nodes.get(position++);
      }
    };
  }

  /** Returns a new, modifiable list of the nodes in the table. */
  public List<Node> present() {
    List<Node> list = new ArrayList<>(size);
    forEach(list::add);
    return list;
  }

  /** Returns whether a node is available and has a score of at least 0 in this table (PL-2). */
  public boolean isUsable(Node node) {
    return scoreOrBanned(node) >= 0 && node.available();
  }

  public boolean hasUsableNode() {
    for (Node node : this) {
      if (isUsable(node)) {
        return true;
      }
    }
    return false;
  }

  private void grow(Node node) {
    if (node.index >= score.length) {
      score = Arrays.copyOf(score, nodes.size());
      mode = Arrays.copyOf(mode, nodes.size());
    }
  }
}
