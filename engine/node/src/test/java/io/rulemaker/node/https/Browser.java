package io.rulemaker.node.https;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Controls a headless Chromium through the DevTools protocol. */
public final class Browser implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int TIMEOUT_MS = 60_000;

  /** Script errors and content security policy violations reported by the browser. */
  public final List<String> errors = new CopyOnWriteArrayList<>();

  private final Map<Integer, CompletableFuture<JsonNode>> responses = new ConcurrentHashMap<>();
  private final Process process;
  private String session;
  private int lastRequestId;

  /** Returns whether Chromium is installed. */
  public static boolean isInstalled() {
    return Stream.of(System.getenv("PATH").split(":"))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "chromium")));
  }

  /** Starts Chromium with a dedicated profile directory. */
  public Browser(Path profile) throws Exception {
    this(profile, List.of());
  }

  /** Starts Chromium through a command such as {@code ip netns exec NAME}. */
  public Browser(Path profile, List<String> wrapper) throws Exception {
    List<String> command = new ArrayList<>(wrapper);
    // Chromium reads requests from descriptor 3, and writes to descriptor 4.
    command.addAll(List.of("sh", "-c", "exec \"$@\" 3<&0 4>&1 < /dev/null > /dev/null", "sh"));
    command.addAll(
        List.of(
            "chromium",
            "--headless=new",
            "--disable-gpu",
            "--disable-background-networking",
            "--no-proxy-server",
            "--hide-scrollbars",
            "--ignore-certificate-errors",
            "--remote-debugging-pipe",
            "--user-data-dir=" + profile));
    if (System.getProperty("user.name").equals("root")) {
      command.add("--no-sandbox"); // Chromium's sandbox does not work as root.
    }
    process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    Thread reader = new Thread(this::readMessages, "chromium-output");
    reader.setDaemon(true);
    reader.start();
    JsonNode page = call("Target.createTarget", Map.of("url", "about:blank")).get("targetId");
    session =
        call("Target.attachToTarget", Map.of("targetId", page, "flatten", true))
            .get("sessionId")
            .asText();
    for (String domain : List.of("Page", "Runtime", "Network", "Log")) {
      call(domain + ".enable", Map.of());
    }
  }

  /** Calls a DevTools protocol method and returns its result. */
  JsonNode call(String method, Map<String, ?> parameters) throws Exception {
    int number = ++lastRequestId;
    CompletableFuture<JsonNode> answer = new CompletableFuture<>();
    responses.put(number, answer);
    ObjectNode request = JSON.createObjectNode().put("id", number).put("method", method);
    if (session != null) {
      request.put("sessionId", session);
    }
    request.set("params", JSON.valueToTree(parameters));
    process.getOutputStream().write((request + "\0").getBytes(StandardCharsets.UTF_8));
    process.getOutputStream().flush();
    return answer.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
  }

  /** Opens a page with the given Authorization header, or without one if it is null. */
  public void open(String url, String authorization) throws Exception {
    Map<String, String> headers =
        authorization == null ? Map.of() : Map.of("Authorization", authorization);
    call("Network.setExtraHTTPHeaders", Map.of("headers", headers));
    call("Page.navigate", Map.of("url", url));
  }

  /** Submits the login page of the console. */
  public void logIn(String user, String token) throws Exception {
    await("document.querySelector('.login form')");
    value(
        "(f => { f.user.value = '%s'; f.token.value = '%s' })(document.forms[0])"
            .formatted(user, token));
    click(".login button", "Log in");
  }

  /** Evaluates a JavaScript expression in the page and returns its value. */
  public JsonNode value(String script) throws Exception {
    return call(
            "Runtime.evaluate",
            Map.of("expression", script, "returnByValue", true, "awaitPromise", true))
        .path("result")
        .path("value");
  }

  /** Waits until a JavaScript expression is true. */
  public void await(String condition) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
    while (!value("Boolean(" + condition + ")").asBoolean()) {
      if (System.nanoTime() > deadline) {
        throw new AssertionError(
            condition
                + " did not become true; the page shows "
                + value("document.body.innerText")
                + ", and "
                + errors);
      }
      Thread.sleep(50);
    }
  }

  /** Waits for an enabled element that contains the given text, and clicks it. */
  public void click(String selector, String text) throws Exception {
    String find =
        "[...document.querySelectorAll(%s)].find(e => !e.disabled && e.innerText.includes(%s))"
            .formatted(JSON.writeValueAsString(selector), JSON.writeValueAsString(text));
    await(find);
    value(find + ".click()");
  }

  /** Presses and releases a key, such as {@code Enter}. */
  void press(String key, int code) throws Exception {
    for (String type : List.of("keyDown", "keyUp")) {
      String text = key.equals("Enter") && type.equals("keyDown") ? "\r" : "";
      call(
          "Input.dispatchKeyEvent",
          Map.of("type", type, "key", key, "windowsVirtualKeyCode", code, "text", text));
    }
  }

  /** Enters a command into the field at the top of the console. */
  public void type(String command) throws Exception {
    value("document.querySelector('header input').focus()");
    call("Input.insertText", Map.of("text", command));
    press("Enter", 13);
  }

  /** Waits for an element whose text contains the given one. */
  public void awaitText(String selector, String text) throws Exception {
    await(
        "[...document.querySelectorAll(%s)].some(e => e.innerText.includes(%s))"
            .formatted(JSON.writeValueAsString(selector), JSON.writeValueAsString(text)));
  }

  /** Waits for a field, and replaces its text. */
  public void fill(String selector, String text) throws Exception {
    String field = "document.querySelector(%s)".formatted(JSON.writeValueAsString(selector));
    await(field);
    value(field + ".focus(); " + field + ".select()");
    call("Input.insertText", Map.of("text", text));
  }

  /** Sets the viewport size and the preferred color scheme. */
  void setViewport(int width, int height, boolean dark) throws Exception {
    call(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
    call(
        "Emulation.setEmulatedMedia",
        Map.of(
            "features",
            List.of(Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
  }

  /** Saves a screenshot of the page. */
  void screenshot(Path file) throws Exception {
    Thread.sleep(800); // Let animations finish.
    String png = call("Page.captureScreenshot", Map.of("format", "png")).get("data").asText();
    Files.write(file, Base64.getDecoder().decode(png));
  }

  @Override
  public void close() throws Exception {
    List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
    process.destroy();
    process.waitFor(5, TimeUnit.SECONDS);
    all.forEach(ProcessHandle::destroyForcibly);
  }

  private void readMessages() {
    try (Scanner messages = new Scanner(process.getInputStream(), StandardCharsets.UTF_8)) {
      messages.useDelimiter("\0");
      while (messages.hasNext()) {
        onMessage(JSON.readTree(messages.next()));
      }
    } catch (IOException e) {
      errors.add("Chromium sent a malformed message: " + e);
    }
  }

  private void onMessage(JsonNode message) {
    String method = message.path("method").asText();
    if (message.has("id")) {
      responses.remove(message.get("id").asInt()).complete(message.path("result"));
    } else if (method.equals("Runtime.exceptionThrown")) {
      errors.add(message.at("/params/exceptionDetails").toString());
    } else if (method.equals("Log.entryAdded")
        && message.at("/params/entry/level").asText().equals("error")) {
      errors.add(message.at("/params/entry").toString());
    }
  }
}
