package io.rulemaker.controller.port;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Local persistent storage for a member's durable state (L-10). */
public interface ConfigurationStore {

  /**
   * Returns the newest intact copy, or empty if none was ever stored.
   *
   * @throws StoreException if copies exist but all are corrupt
   */
  Optional<MemberDocument> load() throws StoreException;

  /**
   * Persists the member's state. When this method returns, the state survives a power failure.
   *
   * @throws StoreException if the write fails; the previous copy remains intact
   */
  void store(MemberDocument document) throws StoreException;

  /** A storage failure. The message is a single line for the operator. */
  final class StoreException extends Exception {
    private static final long serialVersionUID = 1L;

    public StoreException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }
}
