package io.rulemaker.admin.change;

import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;

import com.google.common.hash.Hashing;
import io.rulemaker.analysis.survive.ChangeSimulation.Effect;
import io.rulemaker.membership.ChangePurpose;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Applies a change only if it still has the effect that its preview showed. The change is previewed
 * again, and its first step must then apply to the configuration version of that preview.
 */
final class ConfirmedChange {
  private static final int MAX_ATTEMPTS = 10;

  /** The end of a lifetime differs between a preview and its confirmation. */
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[ T][\\d:]+");

  private ConfirmedChange() {}

  /** Thrown before the first step of a change if the configuration is not the previewed one. */
  static final class OvertakenException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /**
   * Returns the ID of a predicted effect. It ignores the configuration and the estimated times, so
   * an unrelated change does not affect it. The purpose names the version that an undo reverts. The
   * first message names the request, so that the ID confirms no other one.
   */
  static String idOf(
      ChangeResult.Prediction prediction, ChangePurpose purpose, List<String> messages) {
    List<String> effects =
        prediction.effects().stream().map(ConfirmedChange::describe).sorted().toList();
    String request = TIME.matcher(messages.stream().findFirst().orElse("")).replaceAll("");
    String text =
        effects
            + " "
            + prediction.fenced().stream().sorted().toList()
            + " "
            + purpose
            + " "
            + request;
    return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
  }

  private static String describe(Effect effect) {
    return effect.service() + " " + effect.change() + " " + effect.from() + " " + effect.to();
  }

  /**
   * Runs a change.
   *
   * @param contexts creates a context for a dry run if its argument is true, or else a real one
   * @throws PreviewOutdatedException if the effect is not the one with the given ID
   */
  static ChangeResult run(
      Change change, String previewId, Function<Boolean, ChangeContext> contexts) {
    for (int attempt = 1; ; attempt++) {
      ChangeContext dryRun = contexts.apply(true);
      ChangeResult preview = dryRun.run(change);
      if (!previewId.equals(preview.previewId())) {
        throw new PreviewOutdatedException(preview);
      }
      try {
        return contexts.apply(false).following(dryRun).run(change);
      } catch (OvertakenException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw TRY_AGAIN.exception(
              e, "Nothing was changed, because the configuration keeps changing. Try again.");
        }
      }
    }
  }
}
