package io.rulemaker.tools.monitor;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.admin.status.FencingSection;
import io.rulemaker.admin.status.StatusPage;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.analysis.report.HtmlOutline;
import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.analysis.report.Page;
import io.rulemaker.analysis.report.Section;
import io.rulemaker.analysis.report.Selection;
import io.rulemaker.analysis.report.Show;
import io.rulemaker.analysis.report.Times;
import io.rulemaker.analysis.report.View;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.tools.common.CibFile;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import io.rulemaker.tools.common.ToolOutput;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Displays the cluster status, once or repeatedly. */
@Command(description = "Display the status of the cluster.")
public final class CrmMon extends Tool {
  private static final String CLEAR_SCREEN = "\033[H\033[2J";

  @Mixin private OutputOptions outputOptions = new OutputOptions();
  @Mixin private DisplayOptions display = new DisplayOptions();
  @Mixin private HtmlOptions html = new HtmlOptions();

  @Option(
      names = {"-1", "--one-shot"},
      description = "Display the status once and exit.")
  private boolean once;

  @Option(
      names = {"-x", "--xml-file"},
      paramLabel = "FILE",
      description = "Read the CIB from a file, or from standard input if FILE is -.")
  private String file;

  @Option(
      names = {"-i", "--interval"},
      paramLabel = "DURATION",
      description = "Refresh the display at this interval (default: 5 seconds).")
  private String interval = "5";

  @Option(
      names = {"-s", "--simple-status"},
      description = "Print a one-line status summary for monitoring systems.")
  private boolean simple;

  @Option(
      names = {"-X", "--as-xml"},
      description = "Print the status in the legacy XML format.")
  private boolean legacyXml;

  @Option(
      names = {"-N", "--disable-ncurses"},
      description = "Same as --output-as=text.")
  private boolean plainText;

  @Option(
      names = {"-Q", "--quiet"},
      description = "Omit the timestamps from the cluster summary.")
  private boolean quiet;

  @Option(
      names = {"-V", "--verbose"},
      description = "Accepted for compatibility; there is no debug output.")
  private boolean verbose;

  @Option(
      names = {"-d", "--daemonize", "-W", "--watch-fencing"},
      hidden = true)
  private boolean unsupportedFlag;

  @Option(
      names = {"-p", "--pid-file", "-E", "--external-agent", "-e", "--external-recipient"},
      hidden = true)
  private String unsupportedValue;

  @Override
  protected CommandLine parser() {
    return super.parser().setAllowOptionsAsOptionParameters(false); // -L and -m may have no value
  }

  @Override
  protected ToolOutput openOutput(CommandLine parser) {
    if (unsupportedFlag || unsupportedValue != null) {
      throw ExitStatus.UNIMPLEMENT_FEATURE.exception(
          "Daemon mode and external agents are not supported; use the web console and alerts instead");
    }
    if (html.file != null) {
      outputOptions.redirectTo(html.file);
    }
    return legacyXml || simple || isHtml() || outputOptions.format().equals("console")
        ? outputOptions.open(call, ToolOutput.Format.TEXT)
        : outputOptions.open(call);
  }

  @Override
  protected ExitStatus run() {
    long intervalMs = intervalMs();
    Set<Section> sections = display.sections(isXml(), isHtml());
    if (quiet) {
      sections.remove(Section.TIMES);
    }
    Admin admin;
    try {
      admin = admin();
    } catch (ToolException e) {
      if (!isOnFile() || e.status() != ExitStatus.NOSUCH) {
        throw e;
      }
      // Pacemaker reports a file that it cannot read, but does not fail.
      output.error(e.getMessage());
      output.print(legacyXml ? legacyRoot().toString() : "");
      return ExitStatus.OK;
    }
    if (simple) {
      SimpleStatus.print(admin.status().cluster(), output);
    } else if (isInteractive()) {
      watch(admin, sections, intervalMs);
    } else {
      show(admin, sections);
    }
    return ExitStatus.OK;
  }

  private long intervalMs() {
    long intervalMs = Durations.timeout(interval).orElse(-1);
    if (intervalMs < 0) {
      throw ExitStatus.USAGE.exception("Invalid value for -i: %s", interval);
    }
    return intervalMs == 0 ? 5000 : intervalMs;
  }

  private Admin admin() {
    return file == null
        ? call.admin()
        : new Admin(new CibFile(file, call.process()), Caller.local());
  }

  private boolean isOnFile() {
    return file != null || call.isOnFile();
  }

  private boolean isHtml() {
    return html.file != null || html.web || outputOptions.format().equals("html");
  }

  private boolean isXml() {
    return legacyXml || output.isXml();
  }

  private boolean isInteractive() {
    boolean redirected =
        call.arguments().stream().anyMatch(word -> word.matches("--output-(?!as=console).*"));
    return !(once || plainText || legacyXml || isHtml() || redirected || isOnFile());
  }

  /** Redraws the status until the process is terminated. */
  private void watch(Admin admin, Set<Section> sections, long intervalMs) {
    call.process().requireOwnProcess();
    try {
      while (true) {
        output.printControl(CLEAR_SCREEN);
        show(admin, sections);
        Thread.sleep(intervalMs);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void show(Admin admin, Set<Section> sections) {
    StatusView status = admin.status();
    StringBuilder text = new StringBuilder();
    XmlNode xml = legacyXml ? legacyRoot() : output.xml();
    Times times = output.times();
    if (!isOnFile() && !PacemakerRelease.isVersion3()) {
      String now = times.iso(status.cluster().now);
      text.append("Status of pacemakerd: 'Pacemaker is running' (last updated " + now + ")\n");
      xml.add("pacemakerd")
          .set("sys_from", "pacemakerd")
          .set("state", "running")
          .set("last_updated", now);
    }
    if (isHtml()) {
      HtmlOutline body = new HtmlOutline();
      write(status, sections, new Page(body, xml, times));
      output.print(html.page(body, outputOptions.isRedirected() ? intervalMs() / 1000 : 0));
      return;
    }
    OutlineWriter writer = new OutlineWriter(line -> text.append(line).append('\n'));
    write(status, sections, new Page(writer, xml, times));
    if (!isOnFile() && PacemakerRelease.isVersion3()) {
      xml.children("summary").forEach(this::addLiveAttributes);
    }
    output.print(legacyXml ? xml.toString() : text.toString());
  }

  private void addLiveAttributes(XmlNode summary) {
    summary.children("stack").forEach(stack -> stack.set("pacemakerd-state", "running"));
    summary.children("last_update").forEach(time -> time.set("origin", call.live().localNode()));
  }

  private static XmlNode legacyRoot() {
    return new XmlNode("crm_mon").set("version", PACEMAKER_VERSION);
  }

  private void write(StatusView status, Set<Section> sections, Page page) {
    Cluster cluster = status.cluster();
    if (isOnFile() && !CibSchema.isEnabled(status.state().cib())) {
      call.process().printError(CibSchema.DISABLED + "\n");
    }
    Selection selection = Selection.of(cluster, display.node, display.resource);
    View view =
        PacemakerRelease.EMULATED
            .view(cluster, display.options(isXml()).toArray(Show[]::new))
            .with(selection);
    FencingSection fencing =
        new FencingSection(
            selection, page, status.state().fencings(), display.showsFullFenceHistory(isXml()));
    new StatusPage(view, page, fencing, display.banPrefix()).write(sections);
  }
}
