package io.rulemaker.rules.observe;

import static io.rulemaker.rules.FactBuilder.fact;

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
    given(fact(ManagementSetting.class).build()).derives(Management.byCluster());
  }

  @Test
  void unmanagesResourceWhenIsManagedIsFalse() {
    given(fact(ManagementSetting.class).with(ManagementSetting::releasedByUser))
        .derives(Management.byUser());
  }

  @Test
  void maintenanceOverridesIsManaged() {
    given(fact(ManagementSetting.class).with(ManagementSetting::maintenance))
        .derives(Management.inMaintenance());
    given(fact(ManagementSetting.class).with(ManagementSetting::clusterMaintenance))
        .derives(Management.inMaintenance());
    given(
            fact(ManagementSetting.class)
                .with(
                    ManagementSetting::releasedByUser,
                    ManagementSetting::maintenance,
                    ManagementSetting::clusterMaintenance))
        .derives(Management.inMaintenance());
  }
}
