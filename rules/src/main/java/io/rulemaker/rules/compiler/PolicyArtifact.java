package io.rulemaker.rules.compiler;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.rulemaker.rules.check.Diagnostic;
import io.rulemaker.rules.check.PolicySummary;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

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
    try {
      return Json.MAPPER.writeValueAsBytes(this);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("Cannot encode a compiled policy", e);
    }
  }

  /**
   * Decodes the result of {@link #toBytes}.
   *
   * @throws IOException if the bytes are truncated or malformed
   */
  public static PolicyArtifact fromBytes(byte[] bytes) throws IOException {
    PolicyArtifact artifact = Json.MAPPER.readValue(bytes, PolicyArtifact.class);
    if (artifact == null) {
      throw new IOException("The compiled policy is null");
    }
    return artifact;
  }

  /** The data names no classes: the declared types alone determine what is instantiated. */
  private static final class Json {
    static final ObjectMapper MAPPER =
        JsonMapper.builder()
            .enable(
                DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            // A decoded set must have the same order as the original.
            .addModule(new SimpleModule().addAbstractTypeMapping(Set.class, LinkedHashSet.class))
            .build();
  }
}
