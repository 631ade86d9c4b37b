package io.rulemaker.cib;

import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Upgrades a CIB from an older schema to the newest (CF-13 to CF-15), one major version at a time.
 * Each step changes only constructs that the next version does not support. If there are none, only
 * the schema name changes. Unlike Pacemaker's upgrade, this one does not reorder attribute blocks
 * whose order has no effect.
 */
public final class SchemaUpgrade {
  /** The newest schema. */
  public static final String LATEST_SCHEMA = "pacemaker-4.0";

  private static final String DISABLED =
      "Schema validation of configuration is disabled (support for validate-with set to \"none\" is"
          + " deprecated and will be removed in a future release)";
  private static final Pattern NAME = Pattern.compile("pacemaker-(\\d{1,4})\\.(\\d{1,4})");

  /** The highest minor version of each schema series, indexed by its major version. */
  private static final int[] LAST_MINOR = {-1, 3, 10, 10, 0};

  private SchemaUpgrade() {}

  /**
   * Upgrades a CIB in place.
   *
   * @param notices receives lines for standard error, such as a notice that validation is disabled
   * @throws CibException if the schema is unknown
   */
  public static void upgrade(Element cib, Consumer<String> notices) throws CibException {
    if (cib.child("configuration") == null) {
      cib.insert(0, new Element("configuration"));
    }
    cib.getOrCreateChild("status");
    String schema = cib.get("validate-with");
    if ("none".equals(schema)) {
      notices.accept(DISABLED);
      translate(cib.child("configuration"));
      return;
    }
    upgradeToSeries3(cib, notices);
    translate(cib.child("configuration"));
    cib.set("validate-with", LATEST_SCHEMA);
  }

  /**
   * Replaces older syntax in a {@code <configuration>} with its current equivalent, in place. The
   * schema name does not show whether this is necessary: a running cluster names the newest schema,
   * but accepts the 3.x syntax that pcs and crmsh write.
   */
  public static void translate(Element configuration) {
    new UpgradeToSeries4(configuration).translate();
    new LegacyDefaultsUpgrade(configuration).apply();
  }

  /**
   * Like {@link #translate}, but also rewrites the syntax that the cluster reads and that only
   * schema 4.0 forbids: several rules in a location constraint, and options without a value.
   */
  public static void conformToSeries4(Element configuration) {
    translate(configuration);
    new LocationUpgrade(configuration, new UpgradeIdGenerator(configuration)).splitRules();
    configuration.descendants("nvpair").stream()
        .filter(pair -> !pair.has("value") && !pair.has("id-ref"))
        .toList()
        .forEach(Element::detach);
  }

  /**
   * Rewrites the syntax that the 3.x schemas no longer allow. Does not change the schema name.
   *
   * @param notices receives a line for each setting that is removed because it has no equivalent
   */
  public static void upgradeToSeries3(Element cib, Consumer<String> notices) throws CibException {
    int series = series(cib.get("validate-with"));
    if (series < 2) {
      AclUpgrade.apply(cib.child("configuration"));
    }
    if (series < 3) {
      new UpgradeToSeries3(cib.child("configuration"), notices).apply();
    }
  }

  /** Returns the major version of a schema name, or 1 if the CIB specifies no schema. */
  private static int series(String schema) throws CibException {
    if (schema == null) {
      return 1;
    }
    Matcher name = NAME.matcher(schema);
    if (name.matches()) {
      int major = Integer.parseInt(name.group(1));
      if (major < LAST_MINOR.length && Integer.parseInt(name.group(2)) <= LAST_MINOR[major]) {
        return major;
      }
    }
    throw new CibException(
        "Unknown schema '%s' in validate-with of <cib>: expected pacemaker-1.0 to %s"
            .formatted(schema, LATEST_SCHEMA));
  }
}
