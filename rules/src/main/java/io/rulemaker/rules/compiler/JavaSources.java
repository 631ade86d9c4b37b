package io.rulemaker.rules.compiler;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.javaparser.ast.Node;
import io.rulemaker.rules.check.Diagnostic;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.kie.memorycompiler.CompilationProblem;
import org.kie.memorycompiler.JavaCompiler;
import org.kie.memorycompiler.JavaCompilerSettings;
import org.kie.memorycompiler.resources.MemoryResourceReader;
import org.kie.memorycompiler.resources.MemoryResourceStore;

/**
 * The generated Java source of a policy. Comments in it record the policy line that each part came
 * from.
 *
 * @param files the source of each file, by path
 */
record JavaSources(Map<String, String> files) {
  private static final String JAVA_VERSION = "17";
  private static final Pattern MARK = Pattern.compile("// policy line (\\d{1,9})");

  /** Matches the messages that only repeat another error, at a line that has no mistake. */
  private static final Pattern FOLLOW_UP =
      Pattern.compile("in the type PatternDSL|is required to be final");

  /** Records that the code from this node on comes from the given line of the policy. */
  static <T extends Node> T mark(T node, int policyLine) {
    node.setLineComment(" policy line " + policyLine);
    return node;
  }

  /** Maps a line of a generated class to its line in the policy. Takes the class's binary name. */
  int policyLine(String className, int javaLine) {
    String path = className.replace('.', '/');
    while (!files.containsKey(path + ".java") && path.contains("$")) {
      path = path.substring(0, path.lastIndexOf('$'));
    }
    String source = files.getOrDefault(path + ".java", "");
    String before = source.lines().limit(Math.max(javaLine, 1)).collect(Collectors.joining("\n"));
    return MARK.matcher(before)
        .results()
        .map(mark -> Integer.parseInt(mark.group(1)))
        .reduce(1, (earlier, later) -> later);
  }

  /** Compiles the sources in memory with ECJ, and returns the class files by binary name. */
  Map<String, byte[]> compile() throws Rejection {
    MemoryResourceReader input = new MemoryResourceReader();
    files.forEach((path, source) -> input.add(path, source.getBytes(UTF_8)));
    MemoryResourceStore output = new MemoryResourceStore();
    JavaCompiler compiler = JavaCompiler.createEclipseCompiler(JAVA_VERSION);
    compiler.setSourceFolder("");
    JavaCompilerSettings settings = compiler.createDefaultSettings();
    settings.setSourceEncoding(UTF_8.name());
    String[] paths = files.keySet().toArray(String[]::new);
    CompilationProblem[] errors =
        compiler.compile(paths, input, output, getClass().getClassLoader(), settings).getErrors();
    if (errors.length > 0) {
      throw new Rejection(firstOfEachLine(errors));
    }
    Map<String, byte[]> classes = new TreeMap<>();
    output.getResources().forEach((path, bytes) -> classes.put(path.asClassName(), bytes));
    return classes;
  }

  private List<Diagnostic> firstOfEachLine(CompilationProblem[] errors) {
    Map<Integer, Diagnostic> byLine = new TreeMap<>();
    List<CompilationProblem> causes =
        Arrays.stream(errors)
            .filter(error -> !FOLLOW_UP.matcher(error.getMessage()).find())
            .toList();
    (causes.isEmpty() ? List.of(errors) : causes)
        .stream()
            .limit(100)
            .map(this::diagnostic)
            .forEach(diagnostic -> byLine.putIfAbsent(diagnostic.line(), diagnostic));
    return List.copyOf(byLine.values());
  }

  private Diagnostic diagnostic(CompilationProblem error) {
    String className = error.getFileName().replaceFirst("\\.java$", "");
    return Rejection.quoting(policyLine(className, error.getStartLine()), error.getMessage());
  }
}
