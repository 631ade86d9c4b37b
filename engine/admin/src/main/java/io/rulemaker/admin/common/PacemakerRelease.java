package io.rulemaker.admin.common;

import io.rulemaker.analysis.report.Show;
import io.rulemaker.analysis.report.View;
import io.rulemaker.scheduler.model.Cluster;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A Pacemaker release that the low-level tools can announce. pcs and crmsh select their behavior by
 * these values, and read the schemas that the distribution installs with them.
 *
 * @param version the release number, such as {@code 2.1.5}
 * @param featureSet the value of {@code crm_feature_set}
 * @param schema the name of the newest CIB schema
 * @param apiVersion the version of the schema of XML results
 */
public record PacemakerRelease(
    String version, String featureSet, String schema, String apiVersion) {
  static final Path SCHEMA_DIRECTORY = Path.of("/usr/share/pacemaker");

  private static final PacemakerRelease V2 =
      new PacemakerRelease("2.1.5", "3.16.1", "pacemaker-3.9", "2.25");
  private static final PacemakerRelease V3 =
      new PacemakerRelease("3.0.0", "3.20.0", "pacemaker-4.0", "2.38");

  /** The release that matches the schemas that this host had when the process started. */
  public static final PacemakerRelease EMULATED =
      Files.exists(SCHEMA_DIRECTORY.resolve(V3.schema + ".rng")) ? V3 : V2;

  /** Returns a view of the whole cluster, with the given options and those of this release. */
  public View view(Cluster cluster, Show... options) {
    View view = View.of(cluster, options);
    return equals(V3)
        ? view.with(Show.CURRENT_ATTRIBUTES)
            .with(Show.CURRENT_RESULT_NAMES)
            .with(Show.MAINTENANCE_FLAG)
            .with(Show.DESCRIPTIONS_IN_PARENTHESES)
        : view;
  }

  /** Returns whether the tools emulate Pacemaker 3 on this host. */
  public static boolean isVersion3() {
    return EMULATED.equals(V3);
  }
}
