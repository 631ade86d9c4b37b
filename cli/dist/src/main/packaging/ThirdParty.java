import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes the SBOM and the third-party notices of the packages. Fails if Maven's SBOM does not list
 * exactly the packaged jars, or if the text of a library's license, or of a license that the {@code
 * notices} directory names, is missing.
 *
 * <p>Arguments: Maven's SBOM, the {@code notices} directory, the output directory, the version of
 * the Java runtime, and the packaged jars.
 */
class ThirdParty {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern LEGAL_FILE =
      Pattern.compile("(?i)(.*[/-])?((license|notice|copying)(\\.txt|\\.md)?|about\\.html)");

  /** Matches the terms of the MIT and BSD licenses, as opposed to a notice that refers to them. */
  private static final Pattern LICENSE_TERMS =
      Pattern.compile("Permission is hereby granted|Redistribution and use in source");

  /** Matches the name of a license that a notice refers to without quoting it. */
  private static final Pattern LICENSE_NAME =
      Pattern.compile("\\b(Apache|(GNU |Lesser |Affero )?\\w+ Public) License\\b");

  /** The length of the part of a license text that contains its title, in characters. */
  private static final int TITLE_LENGTH = 60;

  /** The group of the libraries that are unpacked into our own jars. */
  private static final String WEB_JARS = "org.webjars.npm";

  private final Path notices;
  private final Set<String> libraries = new TreeSet<>();

  /** The jars that each distinct license or notice text applies to. */
  private final Map<String, Set<String>> texts = new LinkedHashMap<>();

  /** The licenses that name no copyright holder, so that one copy is sufficient, by SPDX ID. */
  private final Map<String, String> commonLicenses = new TreeMap<>();

  private ThirdParty(Path notices) throws IOException {
    this.notices = notices;
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(notices.resolve("licenses"), "*.txt")) {
      for (Path file : files) {
        String id = file.getFileName().toString().replaceFirst("\\.txt$", "");
        commonLicenses.put(id, Files.readString(file).stripTrailing());
      }
    }
  }

  public static void main(String[] args) throws Exception {
    JsonNode sbom = JSON.readTree(Path.of(args[0]).toFile());
    removeAggregators(sbom);
    ThirdParty thirdParty = new ThirdParty(Path.of(args[1]));
    thirdParty.addAll(sbom.get("components"), List.of(args).subList(4, args.length));
    Files.writeString(Path.of(args[2], "THIRD-PARTY.txt"), thirdParty.text(args[3]));
    addRuntime(sbom, args[3]);
    Files.writeString(Path.of(args[2], "sbom.cdx.json"), sbom.toPrettyString() + "\n");
  }

  /** Removes the Maven modules that have no jar, except the root. */
  private static void removeAggregators(JsonNode sbom) {
    JsonNode root = sbom.at("/metadata/component/bom-ref");
    List<JsonNode> lists = new ArrayList<>(sbom.findValues("dependsOn"));
    lists.addAll(List.of(sbom.get("components"), sbom.get("dependencies")));
    for (JsonNode list : lists) {
      ((ArrayNode) list)
          .removeIf(
              item -> {
                JsonNode ref = item.isTextual() ? item : item.get(item.has("ref") ? "ref" : "purl");
                return ref.asText().endsWith("type=pom") && !ref.equals(root);
              });
    }
  }

  private static void addRuntime(JsonNode sbom, String version) {
    String purl = "pkg:generic/openjdk@" + URLEncoder.encode(version, UTF_8);
    ObjectNode runtime = sbom.<ArrayNode>withArray("components").addObject();
    runtime.put("type", "platform").put("bom-ref", purl).put("name", "openjdk");
    runtime.put("version", version).put("purl", purl);
    runtime
        .putArray("licenses")
        .addObject()
        .put("expression", "GPL-2.0-only WITH Classpath-exception-2.0");
    for (JsonNode dependency : sbom.get("dependencies")) {
      if (dependency.get("ref").equals(sbom.at("/metadata/component/bom-ref"))) {
        dependency.<ArrayNode>withArray("dependsOn").add(purl);
      }
    }
  }

  private void addAll(JsonNode components, List<String> jars) throws Exception {
    Map<String, JsonNode> unmatched = new HashMap<>();
    for (JsonNode component : components) {
      String group = component.get("group").asText();
      if (!isOurs(component)) {
        libraries.add(
            "%s:%s:%s (%s)"
                .formatted(
                    group,
                    component.get("name").asText(),
                    component.get("version").asText(),
                    String.join(", ", licenses(component))));
      }
      for (JsonNode hash : component.path("hashes")) {
        if (hash.get("alg").asText().equals("SHA-256") && !group.equals(WEB_JARS)) {
          unmatched.put(hash.get("content").asText(), component);
        }
      }
    }
    for (String jar : jars) {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(Path.of(jar)));
      JsonNode component = unmatched.remove(HexFormat.of().formatHex(hash));
      require(component != null, "the SBOM does not list " + jar);
      addTexts(Path.of(jar), component);
    }
    List<String> absent = unmatched.values().stream().map(it -> it.get("purl").asText()).toList();
    require(absent.isEmpty(), "the SBOM lists jars that are not packaged: " + absent);
  }

  private void addTexts(Path jar, JsonNode component) throws IOException {
    List<String> found = new ArrayList<>();
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (LEGAL_FILE.matcher(entry.getName()).matches()) {
          found.add(new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
        }
      }
    }
    Path supplement = notices.resolve(component.get("group").asText() + ".txt");
    if (Files.exists(supplement)) {
      found.add(readNotice(supplement));
    }
    require(
        isOurs(component)
            || licenses(component).stream().anyMatch(commonLicenses::containsKey)
            || found.stream().anyMatch(text -> LICENSE_TERMS.matcher(oneLine(text)).find()),
        "%s has no license text for %s: add it to %s or to %s"
            .formatted(
                jar.getFileName(), licenses(component), supplement, notices.resolve("licenses")));
    for (String text : found) {
      texts
          .computeIfAbsent(text.replace("\r", "").strip(), any -> new TreeSet<>())
          .add(jar.getFileName().toString());
    }
  }

  /** Reads a file of the notices directory, and fails if it names a license that has no text. */
  private String readNotice(Path file) throws IOException {
    String notice = Files.readString(file);
    for (MatchResult name : LICENSE_NAME.matcher(oneLine(notice)).results().toList()) {
      require(
          commonLicenses.values().stream()
              .anyMatch(text -> oneLine(text).substring(0, TITLE_LENGTH).contains(name.group())),
          "%s names the %s, which has no text: add it to %s"
              .formatted(file, name.group(), notices.resolve("licenses")));
    }
    return notice;
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\s+", " ");
  }

  private String text(String runtimeVersion) throws IOException {
    StringBuilder all =
        new StringBuilder(readNotice(notices.resolve("header.txt")).formatted(runtimeVersion));
    libraries.forEach(library -> all.append("\n  ").append(library));
    texts.forEach((text, jars) -> all.append(section(String.join("\n", jars), text)));
    commonLicenses.forEach((id, text) -> all.append(section(id, text)));
    return all + "\n";
  }

  private static String section(String title, String text) {
    String rule = "=".repeat(100);
    return "\n\n%s\n%s\n%s\n\n%s".formatted(rule, title, rule, text);
  }

  private static boolean isOurs(JsonNode component) {
    return component.get("group").asText().equals("io.rulemaker");
  }

  private static List<String> licenses(JsonNode component) {
    List<String> names = new ArrayList<>();
    List.of("id", "name", "expression")
        .forEach(field -> component.path("licenses").findValuesAsText(field, names));
    return names;
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      System.err.println("package: " + problem);
      System.exit(65);
    }
  }
}
