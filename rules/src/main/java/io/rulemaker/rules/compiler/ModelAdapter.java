package io.rulemaker.rules.compiler;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.drools.modelcompiler.util.StringUtil.toId;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.LambdaExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.ReturnStmt;
import com.github.javaparser.ast.stmt.Statement;
import com.github.javaparser.ast.type.ClassOrInterfaceType;
import io.rulemaker.rules.check.ParsedPolicy;
import io.rulemaker.rules.compiler.ModelGenerator.Generated;
import io.rulemaker.rules.runtime.RuleGuard;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.drools.drl.ast.descr.AbstractClassTypeDeclarationDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.EvalDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.model.Drools;

/**
 * Edits the Java source that Drools generates. Each constraint and consequence is a lambda in the
 * method of its rule, and gets a handler that attributes failures to that rule and its line.
 */
final class ModelAdapter {
  private static final String GUARDED =
      """
      {
        %1$s.enter();
        int $$line = %2$s;
        try {
        } catch (Exception | StackOverflowError | OutOfMemoryError $$e) {
          throw %1$s.failure($$e, $$line, new Object[] {%3$s});
        }
      }
      """;

  private final JavaParser parser =
      new JavaParser(
          new ParserConfiguration()
              .setLanguageLevel(ParserConfiguration.LanguageLevel.RAW)
              .setAttributeComments(false));

  private final ParsedPolicy parsed;
  private final PackageDescr policy;
  private final Generated generated;
  private final Map<String, String> ruleNames;
  private final ConsequenceAdapter consequences;

  /**
   * Creates an adapter for the output of one policy.
   *
   * @param ruleNames maps the name of each rule in the policy to the name shown in messages
   */
  ModelAdapter(ParsedPolicy parsed, Generated generated, Map<String, String> ruleNames) {
    this.parsed = parsed;
    this.policy = parsed.descriptor();
    this.generated = generated;
    this.ruleNames = ruleNames;
    this.consequences =
        new ConsequenceAdapter(
            policy.getClassAndEnumDeclarationDescrs().stream()
                .map(AbstractClassTypeDeclarationDescr::getTypeName)
                .collect(toSet()));
  }

  JavaSources adapt() throws Rejection {
    Map<String, String> files = new TreeMap<>();
    for (Map.Entry<String, String> file : generated.sources().entrySet()) {
      var result = parser.parse(file.getValue());
      if (!result.isSuccessful()) {
        throw new Rejection(Rejection.quoting(1, result.getProblem(0).getMessage()));
      }
      files.put(file.getKey(), adapt(result.getResult().orElseThrow()).toString());
    }
    return new JavaSources(files);
  }

  private CompilationUnit adapt(CompilationUnit unit) {
    String type = unit.getType(0).getNameAsString();
    policy.getClassAndEnumDeclarationDescrs().stream()
        .filter(declared -> declared.getTypeName().equals(type))
        .forEach(declared -> JavaSources.mark(unit, declared.getLine()));
    if (type.startsWith(ModelGenerator.MODEL_CLASS)) {
      unit.getType(0).getMethods().forEach(this::adapt);
      unit.findAll(MethodCallExpr.class).forEach(this::adaptModelCall);
    }
    return unit;
  }

  private void adapt(MethodDeclaration method) {
    String name = method.getNameAsString();
    for (RuleDescr rule : policy.getRules()) {
      if (name.equals((rule.isQuery() ? "query_" : "rule_") + toId(rule.getName()))) {
        JavaSources.mark(method, rule.getLine());
        String guard = addGuard(method, rule);
        method.findAll(LambdaExpr.class).stream()
            .filter(lambda -> enclosing(lambda, LambdaExpr.class).isEmpty())
            .toList()
            .forEach(lambda -> guard(lambda, rule, guard));
      }
    }
    policy.getFunctions().stream()
        .filter(function -> function.getName().equals(name))
        .findFirst()
        .ifPresent(
            function -> {
              BlockStmt body = method.getBody().orElseThrow();
              JavaSources.mark(method, function.getLine());
              markLines(body.getStatement(0).asTryStmt().getTryBlock(), function, false);
              consequences.adapt(body, method.getParameters());
            });
  }

  /** Adds a constant for the guard of a rule, and returns its name. */
  private String addGuard(MethodDeclaration method, RuleDescr rule) {
    // Drools also shares lambdas whose code is equal, so the name must be unique to the file.
    String name = "$$" + method.getNameAsString() + "_" + toId(policy.getName());
    String shown = ruleNames.getOrDefault(rule.getName(), rule.getName());
    String field =
        "static final %1$s %2$s = new %1$s(%3$s.class, %4$s, %5$s);"
            .formatted(
                RuleGuard.class.getName(),
                name,
                ModelGenerator.MODEL_CLASS,
                new StringLiteralExpr().setString(shown),
                rule.getLine());
    ((TypeDeclaration<?>) method.getParentNode().orElseThrow())
        .addMember(parser.parseBodyDeclaration(field).getResult().orElseThrow());
    return name;
  }

  private void adaptModelCall(MethodCallExpr call) {
    if (call.getNameAsString().equals("expr")
        && call.getArgument(0) instanceof StringLiteralExpr id) {
      // Drools evaluates constraints with the same identifier only once, and derives it from their
      // text. In another file, the same text may call a different function.
      id.setValue(policy.getName() + "." + id.getValue());
    }
    if (call.getNameAsString().equals("query")
        && call.getScope().filter(ModelAdapter::isModelDsl).isPresent()) {
      // Qualify the name, because Drools would confuse same-named queries of different files.
      StringLiteralExpr name = call.getArgument(1).asStringLiteralExpr();
      name.setValue(policy.getName() + "." + name.getValue());
    }
  }

  private static <T> Optional<T> enclosing(Node node, Class<T> type) {
    return node.stream(Node.TreeTraversal.PARENTS)
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }

  private static boolean isModelDsl(Node scope) {
    return scope instanceof NameExpr name && name.getNameAsString().equals("D");
  }

  private void guard(LambdaExpr lambda, RuleDescr rule, String guard) {
    MethodCallExpr call = enclosing(lambda, MethodCallExpr.class).orElseThrow();
    int line = conditionLine(call, rule).orElse(rule.getLine());
    String values =
        lambda.getParameters().stream().map(Parameter::getNameAsString).collect(joining(", "));
    BlockStmt body;
    if (lambda.getExpressionBody().isPresent()) {
      body = new BlockStmt().addStatement(new ReturnStmt(lambda.getExpressionBody().get()));
    } else {
      body = lambda.getBody().asBlockStmt().clone();
    }
    if (call.getNameAsString().equals("execute")) {
      markLines(body, rule, true);
      consequences.adapt(body, lambda.getParameters());
      values = "drools";
      if (lambda.getParameters().stream()
          .noneMatch(each -> each.getNameAsString().equals("drools"))) {
        ClassOrInterfaceType type = new ClassOrInterfaceType(null, Drools.class.getName());
        lambda.getParameters().addFirst(new Parameter(type, "drools"));
      }
    }
    String source = GUARDED.formatted(guard, line, values);
    BlockStmt guarded = parser.parseBlock(source).getResult().orElseThrow();
    JavaSources.mark(guarded.getStatement(2).asTryStmt(), line).setTryBlock(body);
    lambda.setBody(guarded);
  }

  /** Returns the line of the constraint that a call such as {@code expr("id", lambda)} defines. */
  private Optional<Integer> conditionLine(MethodCallExpr call, RuleDescr rule) {
    String text =
        call.getArgument(0) instanceof StringLiteralExpr id
            ? generated.constraints().get(id.getValue())
            : null;
    return Conditions.find(rule, BaseDescr.class).stream()
        .filter(each -> text != null && each.getLine() > 0 && text.strip().equals(textOf(each)))
        .map(BaseDescr::getLine)
        .findFirst();
  }

  private static String textOf(BaseDescr condition) {
    return String.valueOf(
            condition instanceof EvalDescr eval ? eval.getContent() : condition.getText())
        .strip();
  }

  /**
   * Marks each generated statement of a block with the policy line that it came from. Drools
   * prepends statements of its own, so generated and original statements are paired from the end.
   *
   * @param track whether to also record the current line at run time
   */
  private void markLines(BlockStmt block, BaseDescr owner, boolean track) {
    List<Statement> originals =
        parsed.code().stream()
            .filter(code -> code.owner() == owner && code.tree() instanceof BlockStmt)
            .findFirst()
            .<List<Statement>>map(code -> ((BlockStmt) code.tree()).getStatements())
            .orElse(List.of());
    int offset = originals.size() - block.getStatements().size();
    for (int i = block.getStatements().size() - 1; i >= 0 && !originals.isEmpty(); i--) {
      Statement original = originals.get(Math.max(i + offset, 0));
      int line = ParsedPolicy.line(original);
      JavaSources.mark(block.getStatement(i), line);
      markNested(block.getStatement(i), original);
      if (track) {
        block.addStatement(
            i, parser.parseStatement("$$line = " + line + ";").getResult().orElseThrow());
      }
    }
  }

  /** Marks the statements in the blocks of a statement, unless Drools has restructured them. */
  private static void markNested(Statement generated, Statement original) {
    List<Statement> copies = nested(generated);
    List<Statement> originals = nested(original);
    for (int i = 0; copies.size() == originals.size() && i < copies.size(); i++) {
      JavaSources.mark(copies.get(i), ParsedPolicy.line(originals.get(i)));
    }
  }

  private static List<Statement> nested(Statement outer) {
    return outer.findAll(BlockStmt.class).stream()
        .flatMap(block -> block.getStatements().stream())
        .toList();
  }
}
