package io.rulemaker.node.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the detection of hypervisors on a file tree that stands in for /proc and /sys. */
class VirtualizationTest {
  @TempDir Path root;

  @ParameterizedTest
  @CsvSource({
    "kvm, sys_vendor, QEMU, fence_virsh (libvirt) or fence_pve (Proxmox)",
    "vmware, sys_vendor, 'VMware, Inc.', fence_vmware_rest",
    "amazon, sys_vendor, Amazon EC2, fence_aws",
    "xen, bios_version, 4.11.amazon, fence_aws",
    "kvm, product_name, Google Compute Engine, fence_gce",
    "kvm, product_name, OpenStack Nova, fence_openstack",
    "microsoft, chassis_asset_tag, 7783-7084-3265-9085-8269-3286-77, fence_azure_arm",
    "microsoft, chassis_asset_tag, 1234, a fence agent for Hyper-V",
    "bhyve, sys_vendor, FreeBSD, the fence agent of its hypervisor"
  })
  void namesFenceAgent(String systemdId, String field, String value, String agent)
      throws IOException {
    write("sys/class/dmi/id/" + field, value);

    assertEquals(agent, Virtualization.detect(systemdId, root).orElseThrow().fenceAgent());
  }

  @Test
  void acceptsBareMetalInstanceOfACloud() throws IOException {
    write("sys/class/dmi/id/sys_vendor", "Amazon EC2");

    assertEquals(Optional.empty(), Virtualization.detect("none", root));
  }

  @Test
  void usesProcessorFlagWithoutSystemd() throws IOException {
    write("proc/cpuinfo", "flags\t\t: fpu hypervisor sse");
    assertEquals(Optional.of(Hypervisor.OTHER), Virtualization.detect("", root));

    write("proc/cpuinfo", "flags\t\t: fpu vmx sse");
    assertEquals(Optional.empty(), Virtualization.detect("", root));
  }

  @Test
  void failsIfNothingShowsWhetherTheHostIsVirtual() throws IOException {
    write("proc/cpuinfo", "Features\t: fp asimd");

    assertThrows(IOException.class, () -> Virtualization.detect("", root));
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text + "\n");
  }
}
