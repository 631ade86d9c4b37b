package io.rulemaker.agents;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.cib.value.Redactor;
import io.rulemaker.cib.value.SecretReference;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;

/**
 * Resolves the secret references for one call of an agent or an external system, and removes the
 * secrets from its output.
 *
 * <p>Resolve only configured parameters. Other values, such as node attributes, may come from users
 * who are not allowed to refer to a secret.
 */
public final class ResolvedSecrets {
  private final SecretStore store;
  private final Redactor redactor = new Redactor();
  private String problem;

  public ResolvedSecrets(SecretStore store) {
    this.store = store;
  }

  /**
   * Returns the parameters with their secret references resolved. Also records their plain-text
   * passwords, so that {@link #redact} removes those too.
   */
  public Map<String, String> resolve(Map<String, String> parameters) {
    Map<String, String> resolved = new HashMap<>();
    parameters.forEach(
        (name, value) -> {
          redactor.addPasswordsIn(value);
          if (Redactor.isSecretName(name)) {
            redactor.addPassword(value);
          }
          resolved.put(name, resolve(value));
        });
    return resolved;
  }

  /**
   * Resolves a value. A reference that cannot be resolved is left in place, and sets {@link
   * #problem}.
   */
  public String resolve(String value) {
    return SecretReference.PATTERN
        .matcher(value)
        .replaceAll(reference -> Matcher.quoteReplacement(read(reference)));
  }

  private String read(MatchResult reference) {
    String name = reference.group(1);
    if (reference.group(2) == null || !SecretReference.isValidName(name)) {
      problem = "invalid secret reference: expected {secret:NAME} with letters, digits, _ . or -";
      return reference.group();
    }
    try {
      String secret = store.read(name);
      redactor.add(secret);
      return secret;
    } catch (IOException e) {
      problem = "cannot read the secret '" + name + "' on this node: " + e.getMessage();
      return reference.group();
    }
  }

  /** Returns why a reference could not be resolved. */
  public Optional<String> problem() {
    return Optional.ofNullable(problem);
  }

  /** Returns the text with the secrets redacted. */
  public String redact(String text) {
    return redactor.withoutKnownValues(text);
  }

  /** Returns the outcome with the secrets redacted. */
  public ProcessOutcome redact(ProcessOutcome outcome) {
    return outcome.withText(redact(outcome.output()), redact(outcome.errors()));
  }
}
