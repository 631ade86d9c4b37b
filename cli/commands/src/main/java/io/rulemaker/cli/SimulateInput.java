package io.rulemaker.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that select the input of {@code simulate} (SO-38). */
final class SimulateInput {
  @Option(
      names = {"-x", "--xml-file"},
      paramLabel = "FILE",
      description = "Read the cluster from this CIB or crmsh file, which may be compressed.")
  Path file;

  @Option(
      names = {"-p", "--xml-pipe"},
      description = "Read the CIB from standard input.")
  boolean pipe;

  @Option(
      names = {"-L", "--live-check", "--live"},
      description =
          "Read the running cluster, or the file in $CIB_file if that is set (the default).")
  boolean live;

  @Option(
      names = {"-t", "--set-datetime"},
      paramLabel = "DATETIME",
      description = "Simulate at this ISO 8601 time (default: the time in the CIB, or now).")
  String time;

  @Option(
      names = "--policy",
      paramLabel = "FILE|DIRECTORY",
      description = "Add a custom policy file (.drl) or a directory of them. May be repeated.")
  List<Path> policies = new ArrayList<>();
}
