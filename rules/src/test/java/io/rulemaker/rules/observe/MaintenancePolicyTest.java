package io.rulemaker.rules.observe;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import org.junit.jupiter.api.Test;

/** Tests whether resources are managed, unmanaged or in maintenance (specification CF-40). */
class MaintenancePolicyTest extends PolicyTest {
  MaintenancePolicyTest() {
    super(Phase.OBSERVE);
  }

  @Test
  void managesResourcesByDefault() {
    given(new ManagementSetting(false, false, false)).derives(Management.byCluster());
  }

  @Test
  void unmanagesResourceWhenIsManagedIsFalse() {
    given(new ManagementSetting(true, false, false)).derives(Management.byUser());
  }

  @Test
  void maintenanceOverridesIsManaged() {
    given(new ManagementSetting(false, true, false)).derives(Management.inMaintenance());
    given(new ManagementSetting(false, false, true)).derives(Management.inMaintenance());
    given(new ManagementSetting(true, true, true)).derives(Management.inMaintenance());
  }
}
