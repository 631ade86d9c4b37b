package io.rulemaker.controller.report;

import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.port.AnalysisResult;
import java.util.Map;

/**
 * An incident as a scenario, without secrets.
 *
 * @param files the text of each file, by its relative path
 */
public record IncidentExport(Map<String, String> files) implements AnalysisResult {
  public IncidentExport {
    files = Require.all(files, "files");
  }
}
