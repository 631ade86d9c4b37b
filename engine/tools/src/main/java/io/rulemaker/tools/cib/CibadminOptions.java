package io.rulemaker.tools.cib;

import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code cibadmin}. If several commands are given, the last one applies. */
final class CibadminOptions {
  enum Operation {
    QUERY,
    CREATE,
    MODIFY,
    REPLACE,
    DELETE,
    DELETE_ALL,
    PATCH,
    ERASE,
    BUMP,
    UPGRADE,
    EMPTY,
    DIGEST,
    VERSIONED_DIGEST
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

  @Option(
      names = {"-Q", "--query"},
      description = "Print the CIB or a part of it.")
  void query(boolean given) {
    operation = Operation.QUERY;
  }

  @Option(
      names = {"-C", "--create"},
      description = "Add the objects in the input XML to the CIB. They must not exist yet.")
  void create(boolean given) {
    operation = Operation.CREATE;
  }

  @Option(
      names = {"-M", "--modify"},
      description = "Merge the input XML into an existing object.")
  void modify(boolean given) {
    operation = Operation.MODIFY;
  }

  @Option(
      names = {"-R", "--replace"},
      description = "Replace an object, a section or the whole CIB with the input XML.")
  void replace(boolean given) {
    operation = Operation.REPLACE;
  }

  @Option(
      names = {"-D", "--delete"},
      description = "Delete the first element that matches the input XML or --xpath.")
  void delete(boolean given) {
    operation = Operation.DELETE;
  }

  @Option(
      names = {"-d", "--delete-all"},
      description = "Delete every element that matches --xpath.")
  void deleteAll(boolean given) {
    operation = Operation.DELETE_ALL;
  }

  @Option(
      names = {"-P", "--patch"},
      description = "Apply a patch created by crm_diff.")
  void patch(boolean given) {
    operation = Operation.PATCH;
  }

  @Option(
      names = {"-E", "--erase"},
      description = "Delete the whole configuration.")
  void erase(boolean given) {
    operation = Operation.ERASE;
  }

  @Option(
      names = {"-B", "--bump"},
      description = "Increment the epoch of a CIB file.")
  void bump(boolean given) {
    operation = Operation.BUMP;
  }

  @Option(
      names = {"-u", "--upgrade"},
      description = "Convert a CIB file to the newest schema.")
  void upgrade(boolean given) {
    operation = Operation.UPGRADE;
  }

  @Option(
      names = {"-a", "--empty"},
      description = "Print an empty CIB.")
  void empty(boolean given) {
    operation = Operation.EMPTY;
  }

  @Option(
      names = {"-5", "--md5-sum"},
      description =
          "Print the MD5 digest of the input XML, in the form used for CIB files on disk.")
  void digest(boolean given) {
    operation = Operation.DIGEST;
  }

  @Option(
      names = {"-6", "--md5-sum-versioned"},
      description = "Print the MD5 digest of the input XML, in the form used in patches.")
  void versionedDigest(boolean given) {
    operation = Operation.VERSIONED_DIGEST;
  }
}
