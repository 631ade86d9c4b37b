package io.rulemaker.harness.procedure;

import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabFiles;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.LocalCommandRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The directory with the written procedures and Pacemaker's transcripts. */
record ProcedureLibrary(Path directory) {
  static final ProcedureLibrary DEFAULT = new ProcedureLibrary(Path.of("procedures"));

  private static final String RANDOM = "random-";
  private static final String SUFFIX = ".txt";

  /** Returns the names of all procedures that are written or have been recorded. */
  List<String> names() throws LabException {
    return Stream.concat(LabFiles.list(directory).stream(), LabFiles.list(recordings()).stream())
        .map(file -> file.getFileName().toString())
        .filter(name -> name.endsWith(SUFFIX))
        .map(name -> name.substring(0, name.length() - SUFFIX.length()))
        .distinct()
        .toList();
  }

  /** Returns the names that the system property {@code rulemaker.procedures} selects. */
  List<String> selected(String byDefault) throws LabException {
    String selection = System.getProperty("rulemaker.procedures", byDefault);
    return selection.equals("all") ? names() : List.of(selection.split(","));
  }

  ProcedureCheck check(String name) throws LabException {
    Procedure procedure = procedure(name);
    return new ProcedureCheck(
        procedure,
        recorded(procedure),
        accepted().stream().filter(each -> each.procedure().equals(name)).toList());
  }

  private List<AcceptedDifference> accepted() throws LabException {
    return read(directory.resolve("accepted-differences"))
        .lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(AcceptedDifference::parse)
        .toList();
  }

  /** Reads a written procedure, or generates {@code random-SEED}. */
  Procedure procedure(String name) throws LabException {
    return Procedure.parse(
        name, read(directory.resolve("cluster.crm")).lines().toList(), lines(name));
  }

  private List<String> lines(String name) throws LabException {
    return name.matches(RANDOM + "\\d+")
        ? RandomProcedures.generate(Long.parseLong(name.substring(RANDOM.length())))
        : read(directory.resolve(name + SUFFIX)).lines().toList();
  }

  /** Returns Pacemaker's transcript; fails if the procedure has changed since it was recorded. */
  Transcript recorded(Procedure procedure) throws LabException {
    Transcript transcript = Transcript.parse(read(recordings().resolve(procedure.name() + SUFFIX)));
    if (!transcript.headings().equals(procedure.headings())) {
      throw new LabException("procedure '" + procedure.name() + "' has changed: record it again");
    }
    return transcript;
  }

  /** Stores a transcript of the installed Pacemaker. */
  void store(String name, Transcript transcript) throws LabException {
    String version =
        LocalCommandRunner.run("pacemakerd", "--version").lines().findFirst().orElseThrow();
    StringBuilder text = new StringBuilder("# Recorded on " + version + ". Do not edit.\n");
    lines(name).stream()
        .filter(line -> line.startsWith("configure "))
        .forEach(line -> text.append("# " + line + "\n"));
    Path file = recordings().resolve(name + SUFFIX);
    LabIo.run("write " + file, () -> Files.writeString(file, text + transcript.text()));
  }

  private Path recordings() {
    return directory.resolve("pacemaker");
  }

  private static String read(Path file) throws LabException {
    return LabIo.get("read " + file, () -> Files.readString(file));
  }
}
