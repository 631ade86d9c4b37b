package io.rulemaker.node.worker;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.ElementPatch;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Passes a CIB to a worker process, which keeps it from one analysis to the next.
 *
 * @param whole the CIB, if the process has none yet
 * @param patch otherwise, the changes to the previous one
 */
@NullMarked
public record CibUpdate(@Nullable Element whole, @Nullable ElementPatch patch) {
  private static final AtomicReference<Element> KEPT = new AtomicReference<>();

  static CibUpdate between(@Nullable Element previous, Element cib) {
    return previous == null
        ? new CibUpdate(cib, null)
        : new CibUpdate(null, ElementPatch.between(previous, cib));
  }

  /** Returns the CIB, which must not be modified. Call this once, in the worker process. */
  public Element apply() {
    if (patch == null) {
      KEPT.set(requireNonNull(whole));
      return whole;
    }
    try {
      return patch.applyTo(requireNonNull(KEPT.get()));
    } catch (CibException e) {
      throw new IllegalStateException(e);
    }
  }
}
