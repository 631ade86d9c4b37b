package io.rulemaker.harness.lab.cluster;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Cluster configurations for demonstrations and benchmarks. */
public final class WebConfiguration {
  /** The agents of the web server and its address. */
  static final List<String> AGENTS = List.of("ocf:heartbeat:IPaddr2", "ocf:heartbeat:apache");

  private WebConfiguration() {}

  /**
   * Returns a configuration with a web server and its virtual address, and optionally a fence
   * device for the lab's power switch.
   */
  public static String web(String address, boolean fencing) {
    return configuration(fencing, group(address), "");
  }

  /** Like {@link #web} with fencing, but the resources run only on executors. */
  static String webOnExecutors(String address) {
    return configuration(
        true,
        group(address),
        """
        <rsc_location id="only" rsc="web">
          <rule id="only-rule" score="-INFINITY">
            <expression id="only-kind" attribute="#kind" operation="ne" value="remote"/>
          </rule>
        </rsc_location>
        """);
  }

  private static String group(String address) {
    return "<group id=\"web\">" + vip(address) + server() + "</group>";
  }

  /**
   * Returns a configuration for measuring failovers. Resources do not fail back, and a fenced host
   * stays off, because its boot would take CPU time from the other hosts.
   *
   * @param withServer false for only the address, if the cluster does not manage the web servers
   */
  public static String failover(String address, boolean fencing, boolean withServer) {
    return failover(address, fencing ? device() : "", withServer);
  }

  /** Returns the same with the given XML of fence devices; fencing is disabled if it is empty. */
  public static String failover(String address, String devices, boolean withServer) {
    String resources = devices + (withServer ? group(address) : vip(address));
    return sticky(
        Map.of("stonith-enabled", !devices.isEmpty(), "stonith-action", "off"), resources);
  }

  /** Returns a configuration with these properties and resources, which do not fail back. */
  public static String sticky(Map<String, Object> properties, String resources) {
    return sticky(properties, resources, 100);
  }

  private static String sticky(Map<String, Object> properties, String resources, int stickiness) {
    return configuration(
        properties,
        resources,
        """
        <constraints/>
        <rsc_defaults>
          <meta_attributes id="rsc-options">
            <nvpair id="stickiness" name="resource-stickiness" value="%d"/>
          </meta_attributes>
        </rsc_defaults>
        """
            .formatted(stickiness));
  }

  /**
   * Returns the configuration of a new lab: a fence device, and the stickiness of a new cluster.
   *
   * @param address the address of a web server to add; null for none
   */
  public static String demo(String address) {
    return sticky(
        Map.of("stonith-enabled", true), device() + (address == null ? "" : group(address)), 1);
  }

  private static String configuration(boolean fencing, String resources, String constraints) {
    return configuration(
        Map.of("stonith-enabled", fencing, "no-quorum-policy", fencing ? "stop" : "ignore"),
        (fencing ? device() : "") + resources,
        "<constraints>" + constraints + "</constraints>");
  }

  private static String configuration(
      Map<String, Object> properties, String resources, String otherSections) {
    StringBuilder pairs = new StringBuilder();
    String pair = "<nvpair id=\"option-%1$s\" name=\"%1$s\" value=\"%2$s\"/>";
    new TreeMap<>(properties).forEach((name, value) -> pairs.append(pair.formatted(name, value)));
    return """
           <configuration>
             <crm_config>
               <cluster_property_set id="cib-bootstrap-options">%s</cluster_property_set>
             </crm_config>
             <nodes/>
             <resources>%s</resources>
             %s
           </configuration>
           """
        .formatted(pairs, resources, otherSections);
  }

  private static String device() {
    return """
           <primitive id="power" class="stonith" type="fence_lab">
             <operations><op id="power-m" name="monitor" interval="60s"/></operations>
           </primitive>
           """;
  }

  private static String vip(String address) {
    return """
           <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
             <instance_attributes id="vip-p">
               <nvpair id="vip-ip" name="ip" value="%s"/>
               <nvpair id="vip-mask" name="cidr_netmask" value="24"/>
             </instance_attributes>
             <operations><op id="vip-m" name="monitor" interval="10s"/></operations>
           </primitive>
           """
        .formatted(address);
  }

  private static String server() {
    return """
           <primitive id="httpd" class="ocf" provider="heartbeat" type="apache">
             <instance_attributes id="httpd-p">
               <nvpair id="httpd-c" name="configfile" value="/etc/httpd/conf/httpd.conf"/>
               <nvpair id="httpd-s" name="statusurl" value="http://127.0.0.1/server-status"/>
             </instance_attributes>
             <operations><op id="httpd-m" name="monitor" interval="10s"/></operations>
           </primitive>
           """;
  }
}
