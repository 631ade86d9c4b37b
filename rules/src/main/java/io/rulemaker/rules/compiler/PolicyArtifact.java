package io.rulemaker.rules.compiler;

import io.rulemaker.rules.check.Diagnostic;
import io.rulemaker.rules.check.PolicySummary;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The result of compiling one policy. Creating or decoding an artifact runs none of its code.
 *
 * @param problems the errors that make the policy unusable
 * @param warnings the remarks about valid but suspicious rules
 * @param summary what the rules match and conclude; incomplete or null if there are problems
 * @param program the executable rules; null if there are problems
 */
public record PolicyArtifact(
    List<Diagnostic> problems, List<Diagnostic> warnings, PolicySummary summary, Program program) {

  /**
   * The executable form of a policy.
   *
   * @param packageName the package of its classes and rules, which is unique to the policy's text
   * @param hasDates whether a rule has the attribute {@code date-effective} or {@code date-expires}
   * @param incremental false if the conclusions can depend on the earlier facts of a session, for
   *     example because a rule uses {@code insert} or an activation group
   * @param classes the class files by binary name; empty if no rule is enabled
   */
  public record Program(
      String packageName, boolean hasDates, boolean incremental, Map<String, byte[]> classes) {}

  /** Returns the artifact of a policy that has one error. */
  public static PolicyArtifact rejected(int line, String message) {
    return rejected(List.of(new Diagnostic(line, message)));
  }

  static PolicyArtifact rejected(List<Diagnostic> problems) {
    return new PolicyArtifact(problems, List.of(), null, null);
  }

  /** Encodes this artifact for a cache or for another process of the same build. */
  public byte[] toBytes() {
    return RecordCodec.encode(this);
  }

  /**
   * Decodes the result of {@link #toBytes}.
   *
   * @throws IOException if the bytes are truncated or malformed
   */
  public static PolicyArtifact fromBytes(byte[] bytes) throws IOException {
    return RecordCodec.decode(bytes, PolicyArtifact.class);
  }
}
