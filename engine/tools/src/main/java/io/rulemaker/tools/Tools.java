package io.rulemaker.tools;

import io.rulemaker.tools.attribute.AttrdUpdater;
import io.rulemaker.tools.attribute.CrmAttribute;
import io.rulemaker.tools.attribute.CrmFailcount;
import io.rulemaker.tools.attribute.CrmMaster;
import io.rulemaker.tools.attribute.CrmStandby;
import io.rulemaker.tools.cib.Cibadmin;
import io.rulemaker.tools.cib.CrmDiff;
import io.rulemaker.tools.cib.CrmError;
import io.rulemaker.tools.cib.CrmRule;
import io.rulemaker.tools.cib.CrmShadow;
import io.rulemaker.tools.cib.CrmVerify;
import io.rulemaker.tools.cib.Iso8601;
import io.rulemaker.tools.common.Invocation;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.daemon.DaemonMetadata;
import io.rulemaker.tools.daemon.Pacemakerd;
import io.rulemaker.tools.fencing.StonithAdmin;
import io.rulemaker.tools.membership.CorosyncCfgtool;
import io.rulemaker.tools.membership.CorosyncCmapctl;
import io.rulemaker.tools.membership.CorosyncQuorumtool;
import io.rulemaker.tools.membership.CrmNode;
import io.rulemaker.tools.membership.Crmadmin;
import io.rulemaker.tools.monitor.CrmMon;
import io.rulemaker.tools.resource.CrmResource;
import io.rulemaker.tools.simulate.CrmSimulate;
import io.rulemaker.tools.ticket.CrmTicket;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Finds and runs a tool by the name of the program that it replaces. */
public final class Tools {
  private static final Map<String, Supplier<Tool>> TOOLS = new TreeMap<>();

  static {
    // The CIB
    TOOLS.put("cibadmin", Cibadmin::new);
    TOOLS.put("crm_diff", CrmDiff::new);
    TOOLS.put("crm_error", CrmError::new);
    TOOLS.put("crm_rule", CrmRule::new);
    TOOLS.put("crm_shadow", CrmShadow::new);
    TOOLS.put("crm_verify", CrmVerify::new);
    TOOLS.put("iso8601", Iso8601::new);

    // Status and simulation
    TOOLS.put("crm_mon", CrmMon::new);
    TOOLS.put("crm_simulate", CrmSimulate::new);

    // Resources
    TOOLS.put("crm_resource", CrmResource::new);

    // Attributes and tickets
    TOOLS.put("attrd_updater", AttrdUpdater::new);
    TOOLS.put("crm_attribute", CrmAttribute::new);
    TOOLS.put("crm_failcount", CrmFailcount::new);
    TOOLS.put("crm_master", CrmMaster::new);
    TOOLS.put("crm_standby", CrmStandby::new);
    TOOLS.put("crm_ticket", CrmTicket::new);

    // Membership and fencing
    TOOLS.put("corosync-cfgtool", CorosyncCfgtool::new);
    TOOLS.put("corosync-cmapctl", CorosyncCmapctl::new);
    TOOLS.put("corosync-quorumtool", CorosyncQuorumtool::new);
    TOOLS.put("crm_node", CrmNode::new);
    TOOLS.put("crmadmin", Crmadmin::new);
    TOOLS.put("stonith_admin", StonithAdmin::new);
  }

  static {
    // Daemon programs that pcs and crmsh query
    TOOLS.put("pacemakerd", Pacemakerd::new);
    for (String daemon : List.of("based", "controld", "fenced", "schedulerd")) {
      TOOLS.put("pacemaker-" + daemon, DaemonMetadata::new);
    }
  }

  private Tools() {}

  /** Returns the names of all tools in alphabetical order. */
  public static List<String> names() {
    return List.copyOf(TOOLS.keySet());
  }

  /**
   * Runs a tool and returns its exit code.
   *
   * @throws IllegalArgumentException if the tool is not one of {@link #names}
   */
  public static int run(Invocation call) {
    Supplier<Tool> tool = TOOLS.get(call.tool());
    if (tool == null) {
      throw new IllegalArgumentException("Unknown tool: " + call.tool());
    }
    return tool.get().execute(call).code();
  }
}
