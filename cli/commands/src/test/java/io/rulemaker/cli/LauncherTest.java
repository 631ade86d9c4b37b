package io.rulemaker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the launchers of a checkout and of a package. */
class LauncherTest {
  /** A JVM that prints its arguments, and writes the class archive that they name. */
  private static final String ARCHIVING_JVM =
      """
      for word; do
        case $word in -XX:SharedArchiveFile=*) echo classes > "${word#*=}" ;; esac
      done
      echo "$@"
      """;

  private Path home;

  @BeforeEach
  void createHome(@TempDir Path directory) throws IOException {
    home = Files.createDirectory(directory.toRealPath().resolve("with space"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"verify", "explore"})
  void namesJarThatCannotBeRead(String command) throws IOException {
    Launchers.checkOut(home, ARCHIVING_JVM);
    Path jar = home.resolve("lib/program.jar");
    Files.delete(jar);

    ChildCommand result = shell("./rulemaker " + command);

    assertTrue(result.output().contains("rulemaker: cannot read " + jar), result.output());
    assertEquals(70, result.exitCode());
  }

  @Test
  void checkoutNeedsNoGnuOptions() throws IOException {
    Launchers.checkOut(home, ARCHIVING_JVM);
    String script =
        """
        readlink() { [ "$1" != -f ] && command readlink "$@"; }
        sed() { [ "$1" != -i ] && command sed "$@"; }
        stat() { [ "$2" = -f ] && echo 1 1; }
        export -f readlink sed stat
        mkdir bin && ln -s ../rulemaker bin/link && bin/link replay a.yaml
        """;

    String output = shell(script).output();

    assertTrue(output.contains("SharedArchiveFile=" + home + "/.rulemaker/offline-"), output);
    assertTrue(
        output.endsWith("-ecj:" + home + "/lib/program.jar io.rulemaker.cli.Main replay a.yaml\n"),
        output);
  }

  @ParameterizedTest
  @CsvSource({"replay -q s, 149, true", "replay -q s, 150, false", "policy test, 150, false"})
  void usesOptimizingCompilerForManyScenarios(String command, int files, boolean quickOnly)
      throws IOException {
    Launchers.checkOut(home, ARCHIVING_JVM);
    String script = "mkdir s && touch s/{1..%s}.yaml && ./rulemaker %s".formatted(files, command);

    String output = shell(script).output();

    assertEquals(quickOnly, output.contains("short.options"), output);
  }

  /** The files of an upgrade have the time of their commit, which can precede the archive. */
  @Test
  void replacesClassArchiveOnlyIfJarChanges() throws IOException {
    Launchers.install(home, ARCHIVING_JVM);
    ChildCommand first = shell("./rulemaker verify");
    assertEquals(first, shell("./rulemaker verify"));

    Files.setLastModifiedTime(home.resolve("lib/program.jar"), FileTime.fromMillis(0));

    assertNotEquals(first, shell("./rulemaker verify"));
    assertEquals(1, shell("ls .rulemaker").output().lines().count());
  }

  @ParameterizedTest
  @CsvSource({"cache, 1", ".rulemaker, 0"})
  void createsClassArchiveAtMostOnceInReadOnlyCheckout(String cache, int expected)
      throws IOException {
    Launchers.checkOut(home, "echo \"$@\" >> calls\n" + ARCHIVING_JVM);
    String script =
        """
        chmod -R a+rwX .. && chmod a+x runtime/bin/java && mkdir -m 555 .rulemaker
        [ $EUID != 0 ] || as_user='setpriv --reuid=65534 --regid=65534 --clear-groups'
        $as_user test -x "$PWD/rulemaker" || exit 77
        for run in 1 2; do XDG_CACHE_HOME=%s $as_user ./rulemaker verify > /dev/null; done
        grep -c Xshare:dump calls
        """;

    ChildCommand result = shell(script.formatted(cache));

    assumeTrue(result.exitCode() != 77, "an unprivileged user cannot run the launcher");
    assertEquals(expected + "\n", result.output());
  }

  @ParameterizedTest
  @CsvSource({
    "node run, CompilationMode=quick-only",
    "witness run, MaxHeapSize=50331648",
    "replay, CICompilerCount=1"
  })
  void jvmAcceptsTheArgumentFiles(String command, String flag) throws IOException {
    installWithRealJvm("-XX:+PrintCommandLineFlags --version");

    ChildCommand result = shell("./rulemaker " + command + " 2> errors");

    assertTrue(result.output().contains("-XX:" + flag), result.output());
    assertEquals("", Files.readString(home.resolve("errors")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "./rulemaker verify",
        "LANG=C ./rulemaker node run",
        "LC_ALL=C ./rulemaker node run"
      })
  void passesNonAsciiParametersToAgentsWithoutLocale(String line) throws IOException {
    Path classes = Path.of("target/test-classes").toAbsolutePath();
    installWithRealJvm("-cp '" + classes + "' '" + AgentCaller.class.getName() + "'");

    assertEquals(new ChildCommand(0, "délai\n"), shell(line));
  }

  /** SSH forwards locales that the host may lack. Java then ignores all locale variables. */
  @ParameterizedTest
  @ValueSource(strings = {"LANG=C", "LC_ALL=POSIX", "LANG=xx_XX.UTF-8", "LANG=C.UTF-8 LC_TIME=xx"})
  void decodesArgumentsAsUtf8WithoutUsableLocale(String locale) throws IOException {
    installWithRealJvm("-XshowSettings:properties --version");

    String output = shell(locale + " ./rulemaker verify").output();

    assertTrue(output.contains("sun.jnu.encoding = UTF-8"), output);
  }

  @ParameterizedTest
  @ValueSource(strings = {"RULEMAKER_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"})
  void usesGarbageCollectorOfUser(String variable) throws IOException {
    installWithRealJvm("-Xlog:gc --version");

    String output = shell(variable + "=-XX:+UseG1GC ./rulemaker verify").output();

    assertTrue(output.contains("Using G1"), output);
  }

  @Test
  void doesNotExpandWildcardsInJvmOptions() throws IOException {
    Launchers.install(home, ARCHIVING_JVM);

    String output = shell("touch ./-Da=b; RULEMAKER_JAVA_OPTS='-Da=*' ./rulemaker verify").output();

    assertTrue(output.contains(" -Da=* "), output);
  }

  @Test
  void otherUsersCannotReplaceClassArchive() throws IOException {
    Launchers.install(home, ARCHIVING_JVM);
    shell("umask 0; ./rulemaker verify");

    assertEquals(new ChildCommand(0, ""), shell("find .rulemaker -perm -002"));
  }

  @Test
  void keepsNoClassArchiveAfterInterruptedWarmUp() throws IOException {
    Launchers.install(home, "case $* in *warm-up*) exit 130 ;; esac\n" + ARCHIVING_JVM);

    assertEquals(new ChildCommand(130, ""), shell("./rulemaker replay"));
    assertEquals(new ChildCommand(0, ""), shell("ls .rulemaker"));
  }

  @Test
  void namesInvalidJavaHome() throws IOException {
    Launchers.checkOut(home, ARCHIVING_JVM);

    String output = shell("JAVA_HOME=/nonexistent ./rulemaker verify").output();

    assertTrue(output.contains("in JAVA_HOME=/nonexistent"), output);
  }

  @Test
  void rejectsDirectoryThatSplitsTheClassPath() throws IOException {
    Launchers.install(home.resolve("a:b"), ARCHIVING_JVM);

    ChildCommand result = shell("a:b/rulemaker verify");

    assertTrue(result.output().contains("without a colon"), result.output());
    assertEquals(70, result.exitCode());
  }

  @Test
  void buildsCheckoutThatWasCopiedFromLongerPath() throws IOException {
    Launchers.checkOut(home, ARCHIVING_JVM);
    Files.writeString(home.resolve("cli/dist/target/classpath"), "/backup" + home + "/lib/a.jar");

    String output = shell("mvn() { false; }; export -f mvn; ./rulemaker verify").output();

    assertTrue(output.contains("building on first use"), output);
  }

  @Test
  void warnsBeforeSimulatingOutdatedBuild() throws IOException {
    Launchers.checkOut(home, ARCHIVING_JVM);
    shell(
        """
        mkdir -p test-harness/{target,fixtures/target} engine/cib/src/main/java
        touch test-harness/{target/rulemaker-test-harness,fixtures/target/rulemaker-fixtures}-.jar
        touch -t 200001010000 engine/cib/src/main/java/A.java
        """);
    assertFalse(shell("./rulemaker try faults").output().contains("has changed"));

    String output =
        shell("touch -t 209901010000 engine/*/src/main/java/*; ./rulemaker try faults").output();

    assertTrue(output.contains("A.java has changed since the last build"), output);
  }

  @Test
  void serviceUsesUtf8AndKeepsItsLocaleForAgents() throws IOException {
    Launchers.install(home, "echo $LC_ALL $RULEMAKER_LC_ALL");

    assertEquals("C.UTF-8 C\n", shell("LC_ALL=C ./rulemaker node run").output());
  }

  /** Installs a JVM that runs the given arguments with the argument files of the launcher. */
  private void installWithRealJvm(String arguments) throws IOException {
    Launchers.install(
        home,
        """
        case $* in *-Xshare:* | *-version) exit 1 ;; esac
        for word; do
          shift
          case $word in @* | -XX:?Use*GC) set -- "$@" "$word" ;; esac
        done
        exec '%s/bin/java' "$@" %s
        """
            .formatted(System.getProperty("java.home"), arguments));
  }

  private ChildCommand shell(String script) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", script).redirectErrorStream(true);
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().put("JAVA_HOME", home.resolve("runtime").toString());
    Process process = builder.directory(home.toFile()).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new ChildCommand(process.onExit().join().exitValue(), output);
  }

  /** Starts a process that prints a variable. */
  static final class AgentCaller {
    public static void main(String[] arguments) throws IOException, InterruptedException {
      ProcessBuilder agent = new ProcessBuilder("printenv", "OCF_RESKEY_name").inheritIO();
      agent.environment().put("OCF_RESKEY_name", "délai");
      agent.start().waitFor();
    }
  }
}
