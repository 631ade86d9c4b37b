package io.rulemaker.cib;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The immutable content of an {@link Element}. The copies of a document share the content of every
 * subtree that they have not changed, so copying and comparing cost only what differs. Thread-safe.
 */
@NullMarked
final class Content {
  static final Content[] NO_CHILDREN = {};

  final String name;
  final String[] attributes;
  final Content[] children;

  /** The number of elements in the subtree. */
  final int size;

  final short depth;
  final boolean hasComments;

  // A race on these caches only repeats a computation.
  private int hash;
  private @Nullable Memo memos;

  private record Memo(Derived<?> key, Object value, @Nullable Memo next) {}

  /** Takes ownership of the arrays. {@code attributes} has alternating names and values. */
  Content(String name, String[] attributes, Content[] children) {
    this.name = name;
    this.attributes = attributes;
    this.children = children;
    int count = 1;
    int below = 0;
    boolean comments = name.equals(Element.COMMENT);
    for (Content child : children) {
      count += child.size;
      below = Math.max(below, child.depth);
      comments |= child.hasComments;
    }
    this.size = count;
    this.depth = (short) Math.min(below + 1, Short.MAX_VALUE);
    this.hasComments = comments;
  }

  @Nullable Object recall(Derived<?> key) {
    for (Memo memo = memos; memo != null; memo = memo.next) {
      if (memo.key == key) {
        return memo.value;
      }
    }
    return null;
  }

  void remember(Derived<?> key, Object value) {
    memos = new Memo(key, value, memos);
  }

  @Override
  public boolean equals(@Nullable Object object) {
    return this == object
        || (object instanceof Content other
            && size == other.size
            && name.equals(other.name)
            && Arrays.equals(attributes, other.attributes)
            && Arrays.equals(children, other.children));
  }

  /** Members compare this value, so it must be the same in every process. */
  @Override
  public int hashCode() {
    int known = hash;
    if (known == 0) {
      known = mix(name.hashCode(), attributes.length);
      for (String text : attributes) {
        known = mix(known, text.hashCode());
      }
      for (Content child : children) {
        known = mix(known, child.hashCode());
      }
      hash = known;
    }
    return known;
  }

  private static int mix(int hash, int value) {
    return Integer.rotateLeft((hash ^ value) * 0x9e3779b1, 15);
  }
}
