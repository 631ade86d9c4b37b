package io.rulemaker.tools.cib;

import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code cibadmin}. If several commands are given, the last one applies. */
final class CibadminOptions {
  enum Operation {
    QUERY("-Q --query", "Print the CIB or a part of it."),
    CREATE("-C --create", "Add the objects in the input XML to the CIB. They must not exist yet."),
    MODIFY("-M --modify", "Merge the input XML into an existing object."),
    REPLACE("-R --replace", "Replace an object, a section or the whole CIB with the input XML."),
    DELETE("-D --delete", "Delete the first element that matches the input XML or --xpath."),
    DELETE_ALL("-d --delete-all", "Delete every element that matches --xpath."),
    PATCH("-P --patch", "Apply a patch created by crm_diff."),
    ERASE("-E --erase", "Delete the whole configuration."),
    BUMP("-B --bump", "Increment the epoch of a CIB file."),
    UPGRADE("-u --upgrade", "Convert a CIB file to the newest schema."),
    EMPTY("-a --empty [SCHEMA]", "Print an empty CIB."),
    DIGEST(
        "-5 --md5-sum",
        "Print the MD5 digest of the input XML, in the form used for CIB files on disk."),
    VERSIONED_DIGEST(
        "-6 --md5-sum-versioned",
        "Print the MD5 digest of the input XML, in the form used in patches.");

    final String syntax;
    final String description;

    Operation(String syntax, String description) {
      this.syntax = syntax;
      this.description = description;
    }
  }

  Operation operation;

  @Option(
      names = {"-X", "--xml-text"},
      paramLabel = "XML",
      description = "Use this string as the input XML.")
  String text;

  @Option(
      names = {"-x", "--xml-file"},
      paramLabel = "FILE",
      description = "Read the input XML from this file.")
  String file;

  @Option(
      names = {"-p", "--xml-pipe"},
      description = "Read the input XML from standard input.")
  boolean pipe;

  @Option(
      names = {"-o", "--scope", "--obj_type"},
      paramLabel = "SECTION",
      description = "Operate only on this CIB section, such as resources.")
  String scope;

  @Option(
      names = {"-A", "--xpath"},
      paramLabel = "XPATH",
      description = "Operate on the elements that match an XPath expression.")
  String xpath;

  @Option(
      names = {"-e", "--node-path"},
      description = "Print the path of each XPath match.")
  boolean paths;

  @Option(
      names = {"-n", "--no-children"},
      description = "Print elements without their children.")
  boolean shallow;

  @Option(
      names = {"-c", "--allow-create"},
      description = "With --modify, create the object if it does not exist.")
  boolean allowCreate;

  @Option(
      names = {"-f", "--force"},
      description = "Confirm a destructive command: --erase, --delete-all or --upgrade.")
  boolean force;

  @Option(
      names = {"-U", "--user"},
      paramLabel = "USER",
      description = "Enforce this user's ACLs when accessing a CIB file.")
  String user;

  @Option(
      names = {"-S", "--show-access"},
      arity = "0..1",
      fallbackValue = "auto",
      paramLabel = "STYLE",
      description =
          "Annotate the CIB with the ACL permissions of --user. STYLE is text, color or"
              + " namespace.")
  String accessStyle;

  @Option(
      names = {"-N", "--node", "-h", "--host"},
      paramLabel = "NODE",
      description = "Not supported: every request goes to the leader.")
  String node;

  @Option(
      names = {"-t", "--timeout"},
      paramLabel = "SECONDS",
      description = "Fail if a running cluster does not reply within this time.")
  String timeout;

  @Option(
      names = {"-s", "--sync-call", "-l", "--local"},
      description = "Accepted for compatibility; calls are synchronous and the same on all nodes.")
  boolean[] synchronous;

  @Option(
      names = {"-V", "--verbose"},
      description = "Accepted for compatibility; there is no debug output.")
  boolean[] verbose;

  @Parameters(
      arity = "0..1",
      paramLabel = "SCHEMA",
      description = "With --empty, the schema version of the generated CIB.")
  String schema;
}
