package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.Main;
import io.rulemaker.cli.console.Console;
import java.io.PrintWriter;
import java.io.StringWriter;

/** Base class for tests that run commands against a fake cluster backed by a CIB. */
abstract class LiveConnectionTest {
  final FakeCluster cluster = new FakeCluster();
  String output;
  String errors;

  /** Runs a command that must exit with 0, and returns its output. */
  String ok(String... args) {
    int code = run(args);
    assertEquals(0, code, errors + output);
    return output;
  }

  /** Runs a command that must exit with the given code, and returns its standard error. */
  String refused(int code, String... args) {
    assertEquals(code, run(args), errors + output);
    return errors;
  }

  int run(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        Main.run(args, new Console(new PrintWriter(out), new PrintWriter(err)), socket -> cluster);
    output = out.toString();
    errors = err.toString();
    return code;
  }

  /** Returns the only command that the cluster received, not counting queries. */
  <C> C onlyCommand(Class<C> type) {
    assertEquals(1, cluster.receivedCommands.size(), cluster.receivedCommands.toString());
    return type.cast(cluster.receivedCommands.get(0));
  }

  /** Returns a section of the active configuration as XML. */
  String section(String name) {
    Element section = cluster.cib.child("configuration").child(name);
    return section == null ? "" : CibWriter.write(section);
  }
}
