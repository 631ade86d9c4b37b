package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabIo;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Gives each host of a lab a management controller: OpenIPMI's simulator, which runs on the next
 * host. It reports the power state, and needs systemd to switch a host off.
 */
public record IpmiControllers(Lab lab) {
  private static final String PROGRAM = "/usr/local/sbin/bmc";

  /** Installs the program {@code bmc} on all hosts. */
  public void install() throws LabException {
    for (String host : lab.plan().hostNames()) {
      lab.write(host, PROGRAM, "755", LabIo.resource(IpmiControllers.class, "bmc"));
    }
  }

  /** Starts the controller that runs on a host. */
  public void startOn(String host) throws LabException {
    int index = lab.plan().hostNames().indexOf(host);
    int count = lab.plan().hosts().size();
    lab.script(
        host,
        "BMC_HOST=%s BMC_ADDRESS=%s setsid %s run > /dev/null 2>&1 &"
            .formatted(
                lab.plan().hostNames().get((index + count - 1) % count),
                lab.plan().hosts().get(index).address(),
                PROGRAM));
  }

  /** Returns the XML of one {@code fence_ipmilan} device for each host. */
  public String devices() {
    List<LabHost> hosts = lab.plan().hosts();
    return IntStream.range(0, hosts.size())
        .mapToObj(i -> device(hosts.get(i).name(), hosts.get((i + 1) % hosts.size()).address()))
        .collect(Collectors.joining());
  }

  private static String device(String host, String address) {
    return """
           <primitive id="bmc-%1$s" class="stonith" type="fence_ipmilan">
             <instance_attributes id="bmc-%1$s-p">
               <nvpair id="bmc-%1$s-ip" name="ip" value="%2$s"/>
               <nvpair id="bmc-%1$s-lanplus" name="lanplus" value="1"/>
               <nvpair id="bmc-%1$s-cipher" name="cipher" value="3"/>
               <nvpair id="bmc-%1$s-username" name="username" value="ha"/>
               <nvpair id="bmc-%1$s-password" name="password" value="example"/>
               <nvpair id="bmc-%1$s-hosts" name="pcmk_host_list" value="%1$s"/>
             </instance_attributes>
           </primitive>
           """
        .formatted(host, address);
  }
}
