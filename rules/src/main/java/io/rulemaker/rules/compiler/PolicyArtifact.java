package io.rulemaker.rules.compiler;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The result of compiling one policy. Creating or decoding an artifact runs none of its code.
 * Messages have the form {@code :line: problem; remedy}, to which the caller prepends the file.
 *
 * @param problems the errors that make the policy unusable
 * @param warnings the remarks about valid but suspicious rules
 * @param classes the verified class files by binary name; empty if there are problems
 */
public record PolicyArtifact(
    List<String> problems, List<String> warnings, Map<String, byte[]> classes) {

  /** Returns the artifact of a policy that has one error. */
  public static PolicyArtifact rejected(int line, String message) {
    return new PolicyArtifact(List.of(":" + line + ": " + message), List.of(), Map.of());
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
