package io.rulemaker.cib;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * A modifiable copy of a document that is cheap to reset. A reset copies only the elements that
 * changed in the original or in the copy. All others keep their identity and revision, so caches
 * that depend on them stay valid. Not thread-safe.
 */
public final class WorkingCopy {
  private static final Pair[] NO_CHILDREN = {};

  private Pair root;

  /** An element and its copy, with the revisions at which both had the same content. */
  private record Pair(
      Element original, int originalRevision, Element copy, int copyRevision, Pair[] children) {
    boolean isCurrent() {
      return originalRevision == original.revision() && copyRevision == copy.revision();
    }
  }

  /**
   * Returns a copy of a document, and discards all changes to the previous copy. If the root is not
   * the same object as in the previous call, the whole document is copied.
   */
  public Element resetTo(Element original) {
    root = reset(original, root != null && root.original == original ? root : null);
    return root.copy;
  }

  /** Updates the copy in {@code previous}, or creates a copy if that is null. */
  private static Pair reset(Element original, Pair previous) {
    if (previous != null && previous.isCurrent()) {
      return previous;
    }
    Pair[] children =
        reset(original.children(), previous == null ? NO_CHILDREN : previous.children);
    List<Element> copies = new ArrayList<>(children.length);
    for (Pair child : children) {
      copies.add(child.copy);
    }
    Element copy = previous == null ? new Element(original.name()) : previous.copy;
    copy.replaceContent(original.copyOfAttributes(), copies);
    return new Pair(original, original.revision(), copy, copy.revision(), children);
  }

  private static Pair[] reset(List<Element> originals, Pair[] previous) {
    Pair[] pairs = originals.isEmpty() ? NO_CHILDREN : new Pair[originals.size()];
    Map<Element, Pair> index = null; // Only needed if children were added, removed or moved.
    for (int i = 0; i < pairs.length; i++) {
      Element original = originals.get(i);
      if (i < previous.length && previous[i].original == original) {
        pairs[i] = reset(original, previous[i]);
      } else {
        index = index == null ? byOriginal(previous) : index;
        pairs[i] = reset(original, index.get(original));
      }
    }
    return pairs;
  }

  private static Map<Element, Pair> byOriginal(Pair[] pairs) {
    Map<Element, Pair> index = new IdentityHashMap<>(pairs.length);
    for (Pair pair : pairs) {
      index.put(pair.original, pair);
    }
    return index;
  }
}
