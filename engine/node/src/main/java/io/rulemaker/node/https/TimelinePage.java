package io.rulemaker.node.https;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.common.TerminalText;
import io.rulemaker.controller.report.Timeline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** Renders a timeline as a self-contained HTML page with the console's scripts and styles. */
public final class TimelinePage {
  private static final List<String> SCRIPTS =
      List.of("preact.module.js", "timeline.js", "messages.js", "replay.js");

  private static final String PAGE =
      """
      <!DOCTYPE html>
      <html lang="en">
      <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <title>%1$s</title>
        <style>%2$s</style>
        <script type="importmap">%3$s</script>
        <script type="application/json" id="timeline">%4$s</script>
      </head>
      <body>
        <script type="module">
          import {h, render} from 'preact.module';
          import {Timeline} from 'timeline';
          import {Steps, Verdict} from 'replay';
          import {setLanguage} from 'messages';
          setLanguage(navigator.language.slice(0, 2));
          const {timeline, replay} = JSON.parse(document.getElementById('timeline').textContent);
          render([
            h('header', {}, h('h1', {class: 'name'}, document.title)),
            h('main', {}, replay && h(Verdict, {replay}), h(Timeline, {timeline, replay}),
              replay && h(Steps, {replay})),
          ], document.body);
        </script>
      </body>
      </html>
      """;

  private TimelinePage() {}

  /**
   * Renders the page.
   *
   * @param replay the steps and the verdict of a scenario, as {@code replay --json} prints them;
   *     null for a recording
   */
  public static String render(String title, Timeline timeline, JsonNode replay) throws IOException {
    ObjectMapper json = new ObjectMapper();
    ObjectNode scripts = json.createObjectNode();
    for (String name : SCRIPTS) {
      // Embedded scripts have no URL, so replace relative imports with import map names.
      String script = text(name).replaceAll("from '\\./([\\w.]+)\\.js'", "from '$1'");
      scripts.put(
          name.replaceAll("\\.js$", ""),
          "data:text/javascript;base64,"
              + Base64.getEncoder().encodeToString(script.getBytes(StandardCharsets.UTF_8)));
    }
    return PAGE.formatted(
        TerminalText.printable(title).replace("&", "&amp;").replace("<", "&lt;"),
        text("console.css"),
        json.createObjectNode().set("imports", scripts),
        json.writeValueAsString(
                json.createObjectNode().putPOJO("timeline", timeline).set("replay", replay))
            .replace("<", "\\u003c"));
  }

  private static String text(String name) throws IOException {
    return new String(ConsoleFiles.read(name), StandardCharsets.UTF_8);
  }
}
