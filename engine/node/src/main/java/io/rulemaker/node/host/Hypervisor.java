package io.rulemaker.node.host;

import java.util.List;
import java.util.Locale;

/** The hypervisors and clouds. A cloud precedes the hypervisor on which it is built. */
public enum Hypervisor {
  AWS("Amazon EC2", "fence_aws", List.of("amazon"), List.of("amazon")),
  GOOGLE("Google Compute Engine", "fence_gce", List.of("google"), List.of("google")),
  // Only the chassis asset tag distinguishes Azure from Hyper-V.
  AZURE("Azure", "fence_azure_arm", List.of(), List.of("7783-7084-3265-9085-8269-3286-77")),
  ALIBABA("Alibaba Cloud", "fence_aliyun", List.of(), List.of("alibaba")),
  OPENSTACK("OpenStack", "fence_openstack", List.of(), List.of("openstack")),
  OVIRT("oVirt", "fence_rhevm", List.of(), List.of("ovirt", "rhev")),
  KUBEVIRT("KubeVirt", "fence_kubevirt", List.of(), List.of("kubevirt")),
  VMWARE("VMware", "fence_vmware_rest", List.of("vmware"), List.of("vmware")),
  VIRTUALBOX("VirtualBox", "fence_vbox", List.of("oracle"), List.of("virtualbox")),
  XEN("Xen", "fence_xenapi or fence_virsh", List.of("xen"), List.of("xen")),
  POWERVM("PowerVM", "fence_lpar", List.of("powervm"), List.of()),
  ZVM("z/VM", "fence_zvmip", List.of("zvm"), List.of()),
  KVM(
      "KVM or QEMU",
      "fence_virsh (libvirt) or fence_pve (Proxmox)",
      List.of("kvm", "qemu"),
      List.of("qemu")),
  HYPER_V("Hyper-V", "a fence agent for Hyper-V", List.of("microsoft"), List.of("microsoft")),
  OTHER("unknown hypervisor", "the fence agent of its hypervisor", List.of(), List.of());

  private final String title;
  private final String fenceAgent;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<String> systemdIds;

  @SuppressWarnings("ImmutableEnumChecker")
  private final List<String> dmiWords;

  Hypervisor(String title, String fenceAgent, List<String> systemdIds, List<String> dmiWords) {
    this.title = title;
    this.fenceAgent = fenceAgent;
    this.systemdIds = systemdIds;
    this.dmiWords = dmiWords;
  }

  /**
   * Identifies the hypervisor of a host that is known to be virtual.
   *
   * @param systemdId the output of {@code systemd-detect-virt}; empty if there is none
   * @param dmi the vendor and product strings of the firmware
   */
  static Hypervisor of(String systemdId, String dmi) {
    String firmware = dmi.toLowerCase(Locale.ROOT);
    for (Hypervisor each : values()) {
      if (each.systemdIds.contains(systemdId)
          || each.dmiWords.stream().anyMatch(firmware::contains)) {
        return each;
      }
    }
    return OTHER;
  }

  public String title() {
    return title;
  }

  /** Returns the fence agent to recommend, as part of a sentence. */
  public String fenceAgent() {
    return fenceAgent;
  }
}
