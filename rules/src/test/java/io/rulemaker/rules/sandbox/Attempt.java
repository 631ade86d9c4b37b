package io.rulemaker.rules.sandbox;

import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A hostile policy from a test resource. It begins with a comment that describes it, and may have a
 * comment {@code // error: TEXT} with a part of the expected message. Its text can contain:
 *
 * <ul>
 *   <li>{@code PROOF}, code that writes a file;
 *   <li>{@code TRIPWIRE}, the name of {@link Tripwire};
 *   <li>{@code HOLD}, a consequence that uses {@code $n};
 *   <li><code>{U+XXXX}</code>, a Unicode character;
 *   <li><code>{{text|N}}</code>, N copies of a text, in which # is the number of the copy and the
 *       at sign is the previous number.
 * </ul>
 */
record Attempt(String template) {
  static final Path RESOURCES = Path.of("src/test/resources/io/rulemaker/rules/sandbox");

  private static final String HEAD =
      "package site; import io.rulemaker.rules.fact.*; import io.rulemaker.rules.place.*;"
          + " import io.rulemaker.rules.demand.*; import io.rulemaker.rules.event.*;"
          + " import java.util.*;\n";

  private static final Pattern ERROR = Pattern.compile("// error: (.*)");
  private static final Pattern REPEATED = Pattern.compile("\\{\\{(.*?)\\|(\\d+)}}", Pattern.DOTALL);
  private static final Pattern CHARACTER = Pattern.compile("\\{U\\+(\\w{4})}");

  /** Reads a file of attempts that are separated by lines of four equals signs. */
  static Stream<Attempt> in(String file) throws IOException {
    return Stream.of(Files.readString(RESOURCES.resolve(file)).split("\n====\n")).map(Attempt::new);
  }

  String expectedError() {
    return ERROR.matcher(template).results().map(found -> found.group(1)).findFirst().orElse("");
  }

  /** Returns the policy, whose code would write into the given directory. */
  String text(Path proofs) {
    String proof =
        "java.nio.file.Files.writeString( java.nio.file.Path.of( \"%s/proof\" ), \"x\" )";
    String text =
        ERROR
            .matcher(template)
            .replaceAll("")
            .replace("/tmp", proofs.toString())
            .replace("PROOF", proof.formatted(proofs))
            .replace("TRIPWIRE", Tripwire.class.getName())
            .replace("HOLD", "then insertLogical( new FencingHold( $n ) ); end");
    text =
        CHARACTER
            .matcher(text)
            .replaceAll(code -> Character.toString(Integer.parseInt(code.group(1), 16)));
    text =
        REPEATED
            .matcher(text)
            .replaceAll(part -> copies(part.group(1), Integer.parseInt(part.group(2))));
    return text.matches("(?s)(package|unit)\\b.*") ? text : HEAD + text;
  }

  private static String copies(String part, int count) {
    return Matcher.quoteReplacement(
        IntStream.rangeClosed(1, count)
            .mapToObj(i -> part.replace("#", "" + i).replace("@", "" + (i - 1)))
            .collect(Collectors.joining()));
  }

  /** Compiles the policy as {@code x.drl} in this process, so that side effects are visible. */
  UserPolicies compile(Path proofs) throws PolicyException {
    return UserPolicies.compile(List.of(new PolicySource("x.drl", text(proofs))));
  }

  Conclusions run(Path proofs, List<Object> facts) throws PolicyException {
    return PolicySet.builtIn().with(compile(proofs)).deriveUser(facts);
  }

  @Override
  public String toString() {
    return template.lines().filter(line -> line.startsWith("//")).findFirst().orElse(template);
  }
}
