package io.rulemaker.tools.simulate;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.graph.DotWriter;
import io.rulemaker.scheduler.transition.GraphXml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Writes the output files requested for a simulation.
 *
 * @param verbose whether to include action IDs in the dot file
 */
public record OutputFiles(SimulateOptions.Files wanted, boolean verbose, Writer writer)
    implements SimulationListener {
  /** Writes a file with the caller's privileges. */
  public interface Writer {
    void write(Path file, Stream<String> parts) throws IOException;
  }

  @Override
  public void input(Element cib) {
    write(wanted.savedInput, cib);
  }

  @Override
  public void decided(Decision decision) {
    if (wanted.graph != null) {
      write(wanted.graph, GraphXml.parts(decision.graph()));
    }
    if (wanted.dot != null) {
      write(wanted.dot, Stream.of(DotWriter.write(decision.cluster(), wanted.allActions, verbose)));
    }
  }

  /** Writes the CIB that results from the simulation to the requested files. */
  public void finished(Element cib, Path inPlace) {
    write(wanted.savedOutput, cib);
    write(inPlace, cib);
  }

  private void write(Path file, Element content) {
    if (file != null) {
      write(file, Stream.of(CibWriter.write(content)));
    }
  }

  private void write(Path file, Stream<String> parts) {
    try {
      writer.write(file, parts);
    } catch (IOException e) {
      throw AdminException.cannotWrite(file, e);
    }
  }
}
