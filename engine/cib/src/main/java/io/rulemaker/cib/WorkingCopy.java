package io.rulemaker.cib;

/**
 * A modifiable copy of a document that is cheap to reset. A reset copies only the elements that
 * changed in the original or in the copy. All others keep their identity and revision, so caches
 * that depend on them stay valid. Not thread-safe.
 */
public final class WorkingCopy {
  private Element copy;

  /** Returns a copy of a document, and discards all changes to the previous copy. */
  public Element resetTo(Element original) {
    if (copy == null || !copy.is(original.name())) {
      copy = original.copy();
    }
    return ElementPatch.update(copy, original);
  }
}
