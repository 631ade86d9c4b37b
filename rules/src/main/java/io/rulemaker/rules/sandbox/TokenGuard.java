package io.rulemaker.rules.sandbox;

import io.rulemaker.rules.check.Diagnostic;
import io.rulemaker.rules.check.ParsedPolicy;
import io.rulemaker.rules.check.Vocabulary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.antlr.runtime.ANTLRStringStream;
import org.antlr.runtime.Token;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.parser.lang.DRL6Lexer;

/**
 * Checks the class names, keywords and annotations of a policy. It reads tokens rather than syntax
 * trees, so that it also covers the places where Drools keeps code as text.
 */
final class TokenGuard {
  /** The tokens allowed in the value of an annotation, which Drools evaluates with MVEL. */
  private static final Pattern ANNOTATION_TOKEN =
      Pattern.compile("(?!new$|import|def$|function$)[\\w$]+|\\d+\\.\\d+|\"[^\\\\]*\"|[,=!*-]");

  private static final String NO_REFLECTION = "test the type with 'instanceof' or a pattern";

  /** The alternative to each word that a policy must not contain. */
  private static final Map<String, String> FORBIDDEN_WORDS =
      Map.of(
          "class",
          "use 'declare' to define a type, and 'instanceof' to test for one",
          "interface",
          "use 'declare' to define a type",
          "getClass",
          NO_REFLECTION,
          "getDeclaringClass",
          NO_REFLECTION,
          "declaringClass",
          NO_REFLECTION,
          "synchronized",
          "remove it, because rules run on one thread");

  private static final Set<String> ENGINE_VARIABLES = Set.of("drools", "kcontext");

  private static final Set<String> ENGINE_METHODS =
      Set.of("getRule", "insert", "insertLogical", "update", "delete", "retract");

  /** The classes that generated code can name without a package. */
  private static final Pattern GENERATED_CLASS =
      Pattern.compile("D|(Rules|DomainClassesMetadata)OfPolicy.*");

  /** Allow-listed classes that only generated code needs. */
  private static final Set<String> NOT_IN_SOURCE =
      Set.of("java.lang.System", "java.lang.Throwable");

  /** The tokens that are followed by a member, annotation or rule name, never by a class name. */
  private static final Set<String> NOT_BEFORE_CLASS = Set.of(".", "!.", "@", "rule", "query");

  private static final int MAX_NAME_PARTS = 12;

  private final List<Token> tokens = new ArrayList<>();
  private final List<String> prefixes = new ArrayList<>(List.of("", "java.lang."));
  private final Set<String> ownNames = new HashSet<>();
  private final Map<String, Optional<String>> forbiddenClasses = new HashMap<>();
  private final List<Diagnostic> problems = new ArrayList<>();

  TokenGuard(ParsedPolicy policy) {
    DRL6Lexer lexer = new DRL6Lexer(new ANTLRStringStream(policy.text()));
    Stream.generate(lexer::nextToken)
        .takeWhile(token -> token.getType() != Token.EOF)
        .filter(token -> token.getChannel() == Token.DEFAULT_CHANNEL)
        .forEach(tokens::add);
    PackageDescr file = policy.descriptor();
    file.getImports().stream()
        .filter(each -> each.getTarget().endsWith(".*"))
        .forEach(each -> prefixes.add(each.getTarget().replace("*", "")));
    file.getClassAndEnumDeclarationDescrs().forEach(type -> ownNames.add(type.getTypeName()));
    file.getEnumDeclarations()
        .forEach(type -> type.getLiterals().forEach(each -> ownNames.add(each.getName())));
  }

  List<Diagnostic> check() {
    for (int at = 0; at < tokens.size(); at++) {
      String word = text(at);
      if (word.equals("@")) {
        checkAnnotation(at);
      } else if (FORBIDDEN_WORDS.containsKey(word)) {
        reject(at, "'" + word + "' is not allowed; " + FORBIDDEN_WORDS.get(word));
      } else if (isWord(at) && !NOT_BEFORE_CLASS.contains(text(at - 1))) {
        checkEngineAccess(at);
        checkClassName(at);
      }
    }
    return problems;
  }

  private void checkAnnotation(int start) {
    int at = start + 1;
    String name = text(at);
    if (text(at + 1).equals(".")) {
      reject(start, "'@" + name + ".…' names a Java class; use a simple name, such as @key");
    } else if (text(at + 1).equals("(")) {
      at += 2;
      while (ANNOTATION_TOKEN.matcher(text(at)).matches()) {
        at++;
      }
      if (!text(at).equals(")")) {
        reject(
            start,
            "the value of '@%s' would be evaluated as code; use a word, a number or a string without backslashes"
                .formatted(name));
      }
    }
  }

  private void checkEngineAccess(int at) {
    if (ENGINE_VARIABLES.contains(text(at))
        && !(text(at + 1).equals(".") && ENGINE_METHODS.contains(text(at + 2)))) {
      String member = text(at + 1).equals(".") ? "." + text(at + 2) : "";
      reject(
          at,
          "'%s%s' would affect the rules of other files; use conditions and insertLogical instead"
              .formatted(text(at), member));
    }
  }

  /** Rejects a reference to a forbidden class, which Drools could initialize during compilation. */
  private void checkClassName(int start) {
    if (GENERATED_CLASS.matcher(text(start)).matches()
        && text(start + 1).equals(".")
        && !ownNames.contains(text(start))) {
      rejectClass(start, text(start));
    }
    String name = text(start);
    for (int at = start; at < start + 2 * MAX_NAME_PARTS; at += 2) {
      if (!ownNames.contains(name)) {
        forbiddenClasses
            .computeIfAbsent(name, this::forbiddenClass)
            .ifPresent(type -> rejectClass(start, type));
      }
      if (!text(at + 1).matches("!?\\.") || !isWord(at + 2)) {
        return;
      }
      name += "." + text(at + 2);
    }
  }

  /** Returns the class that a name denotes, if there is one and a policy must not name it. */
  private Optional<String> forbiddenClass(String name) {
    boolean qualified = name.contains(".");
    if (!qualified && !Character.isUpperCase(name.charAt(0))) {
      return Optional.empty();
    }
    return (qualified ? prefixes.stream().limit(1) : prefixes.stream())
        .map(prefix -> prefix + name)
        .filter(type -> !isAllowed(type) && exists(type))
        .findFirst();
  }

  private static boolean isAllowed(String type) {
    return type.startsWith("java.")
        ? type.startsWith("java.util.function.")
            || (!NOT_IN_SOURCE.contains(type) && AllowList.type(type).isPresent())
        : Vocabulary.load(type) != null;
  }

  private static boolean exists(String type) {
    try {
      Class.forName(type, false, TokenGuard.class.getClassLoader());
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    } catch (LinkageError e) {
      return true;
    }
  }

  private void rejectClass(int at, String name) {
    reject(at, "'" + name + "' is not available in policies; " + MethodVerifier.REMEDY);
  }

  private boolean isWord(int at) {
    return !text(at).isEmpty() && Character.isJavaIdentifierStart(text(at).charAt(0));
  }

  private String text(int at) {
    return at >= 0 && at < tokens.size() ? tokens.get(at).getText() : "";
  }

  private void reject(int at, String message) {
    problems.add(new Diagnostic(tokens.get(at).getLine(), message));
  }
}
