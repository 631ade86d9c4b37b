package io.rulemaker.admin.change;

/** Thrown if a change would no longer have the effect that was confirmed. Nothing was changed. */
public final class PreviewOutdatedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient ChangeResult preview;

  PreviewOutdatedException(ChangeResult preview) {
    super(
        "Nothing was changed, because the change now has another effect. Confirm the new preview.");
    this.preview = preview;
  }

  /** Returns the result of a dry run on the current state. */
  public ChangeResult preview() {
    return preview;
  }
}
