package io.rulemaker.common.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.rules.compiler.PolicyArtifact;
import io.rulemaker.rules.compiler.PolicyCompiler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.drools.model.codegen.ExecutableModelProject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kie.api.KieServices;

@Tag("long")
class ConfinedPolicyCompilerTest {
  private final List<String> gaps = new ArrayList<>();

  /** A compiler without any checks, as if a policy had found a way around them. */
  static final class UnguardedCompiler {
    public static void main(String[] arguments) throws IOException {
      CompilerProcess.serve(texts -> List.of(compile(texts.get(0))));
    }

    /** Returns what the policy stores in a system property while it is compiled. */
    static PolicyArtifact compile(String text) {
      KieServices kie = KieServices.get();
      kie.newKieBuilder(kie.newKieFileSystem().write("src/main/resources/x.drl", text))
          .buildAll(ExecutableModelProject.class);
      return PolicyArtifact.rejected(1, String.valueOf(System.clearProperty("loot")));
    }
  }

  /** A compiler that exceeds a limit or crashes, depending on the policy text. */
  static final class FaultyCompiler {
    private static int count;

    public static void main(String[] arguments) throws IOException {
      CompilerProcess.serve(texts -> List.of(compile(texts.get(0))));
    }

    private static PolicyArtifact compile(String text) {
      if (text.equals("count")) {
        return PolicyArtifact.rejected(1, String.valueOf(++count));
      }
      while (text.equals("spin")) {
        Thread.onSpinWait();
      }
      if (text.equals("crash")) {
        throw new IllegalStateException("broken");
      }
      int length = text.equals("allocate") ? new long[1 << 30].length : 0;
      return PolicyArtifact.rejected(length + 1, text);
    }
  }

  private static String message(PolicyArtifact artifact) {
    return artifact.problems().get(0).message();
  }

  /** Returns a policy that evaluates an expression while it is compiled. */
  private static String evaluating(String expression) {
    return "rule r @x( System.setProperty( \"loot\", \"\" + " + expression + " ) ) when then end";
  }

  @Test
  void compilesValidPolicyAndReportsInvalidOne() {
    String valid =
        """
        import io.rulemaker.rules.fact.*; import io.rulemaker.rules.demand.*;
        declare Down node : String end
        rule "a" when ClusterNode( $n : name, !online ) then insertLogical( new Down( $n ) ); end
        rule "b" when Down( $n : node ) then insertLogical( new FencingHold( $n ) ); end
        """;
    List<PolicyArtifact> artifacts =
        new ConfinedPolicyCompiler(gaps::add).compile(List.of(valid, "\nrule"));
    assertEquals(List.of(), artifacts.get(0).problems());
    assertFalse(artifacts.get(0).program().classes().isEmpty());
    assertEquals(2, artifacts.get(1).problems().get(0).line());
  }

  @Test
  void policyCodeCannotEscapeTheCompilerProcess(@TempDir Path directory) throws IOException {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
    Path secret = Files.writeString(directory.resolve("secret"), "password");
    Path proof = directory.resolve("proof");
    try (ServerSocketChannel listener = ServerSocketChannel.open()) {
      listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      listener.configureBlocking(false);
      List<String> attacks =
          List.of(
              evaluating("( 6 * 7 )"),
              evaluating("new java.io.FileInputStream( \"" + secret + "\" ).available()"),
              evaluating("new java.io.File( \"" + proof + "\" ).createNewFile()"),
              evaluating(
                  "new java.net.Socket( \"127.0.0.1\", %s ).isConnected()"
                      .formatted(listener.socket().getLocalPort())));

      List<PolicyArtifact> confined =
          new ConfinedPolicyCompiler(UnguardedCompiler.class, 60, false, gaps::add)
              .compile(attacks);

      assumeTrue(gaps.isEmpty(), gaps::toString);
      assertEquals(
          List.of("42", "null", "null", "null"),
          confined.stream().map(each -> message(each)).toList());
      assertFalse(Files.exists(proof));
      assertNull(listener.accept());
      // Without confinement, the same policies succeed.
      assertEquals(
          List.of("42", "8", "true", "true"),
          attacks.stream().map(text -> message(UnguardedCompiler.compile(text))).toList());
    }
  }

  @Test
  void rejectsOnlyThePoliciesThatExceedLimits() {
    List<PolicyArtifact> artifacts =
        new ConfinedPolicyCompiler(FaultyCompiler.class, 3, false, gaps::add)
            .compile(List.of("first", "allocate", "spin", "last"));
    assertEquals("first", message(artifacts.get(0)));
    assertTrue(message(artifacts.get(1)).contains("'memory' limit"), message(artifacts.get(1)));
    assertTrue(message(artifacts.get(2)).contains("'CPU time' limit"), message(artifacts.get(2)));
    assertEquals("last", message(artifacts.get(3)));
  }

  @Test
  void reportsCrashAsCompilerFailureNotAsInvalidPolicy() {
    PolicyCompiler compiler =
        new ConfinedPolicyCompiler(FaultyCompiler.class, 60, false, gaps::add);
    String message =
        assertThrows(PolicyCompiler.Unavailable.class, () -> compiler.compile(List.of("crash")))
            .getMessage();
    assertTrue(message.contains("exit status 1 java.lang.IllegalStateException: broken"), message);
  }

  private static List<String> messages(PolicyCompiler compiler, String... calls) {
    return Stream.of(calls).map(text -> message(compiler.compile(List.of(text)).get(0))).toList();
  }

  @Test
  void usesNewProcessForEachCallByDefault() {
    try (var compiler = new ConfinedPolicyCompiler(FaultyCompiler.class, 60, false, gaps::add)) {
      compiler.startEarly();
      assertEquals(List.of("1", "1"), messages(compiler, "count", "count"));
    }
  }

  @Test
  void reusesProcessUntilItExceedsALimit() {
    try (var compiler = new ConfinedPolicyCompiler(FaultyCompiler.class, 60, true, gaps::add)) {
      List<String> messages = messages(compiler, "count", "count", "allocate", "count");
      assertEquals(List.of("1", "2"), messages.subList(0, 2));
      assertTrue(messages.get(2).contains("'memory' limit"), messages.get(2));
      assertEquals("1", messages.get(3));
    }
  }
}
