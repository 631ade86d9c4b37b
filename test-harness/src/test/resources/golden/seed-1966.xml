<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-7" name="stonith-enabled" value="true"/>
        <nvpair id="nv-8" name="no-quorum-policy" value="stop"/>
        <nvpair id="nv-9" name="node-health-strategy" value="custom"/>
        <nvpair id="nv-10" name="node-health-red" value="-100"/>
        <nvpair id="nv-11" name="stonith-action" value="off"/>
        <nvpair id="nv-12" name="cluster-delay" value="30s"/>
        <nvpair id="nv-13" name="node-pending-timeout" value="10min"/>
        <nvpair id="nv-14" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="b"/>
          <nvpair id="nv-3" name="preference" value="-10"/>
          <nvpair id="nv-4" name="#health-disk" value="-10"/>
        </instance_attributes>
        <utilization id="utilization-5">
          <nvpair id="nv-6" name="cpu" value="2"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <group id="grp0">
        <meta_attributes id="meta_attributes-18">
          <nvpair id="nv-19" name="resource-stickiness" value="200"/>
          <nvpair id="nv-20" name="migration-threshold" value="1"/>
          <nvpair id="nv-21" name="allow-unhealthy-nodes" value="true"/>
        </meta_attributes>
        <primitive id="grp0m0" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-22" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="grp0m1" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-25">
            <nvpair id="nv-26" name="cpu" value="2"/>
          </utilization>
          <operations>
            <op id="op-23" name="monitor" interval="10s"/>
            <op id="op-24" name="start" interval="0" timeout="30s" on-fail="stop"/>
          </operations>
        </primitive>
        <primitive id="grp0m2" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="grp0m3" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-27" name="monitor" interval="10s" on-fail="standby"/>
          </operations>
        </primitive>
      </group>
      <group id="grp1">
        <meta_attributes id="meta_attributes-28">
          <nvpair id="nv-29" name="priority" value="3"/>
          <nvpair id="nv-30" name="multiple-active" value="stop_only"/>
        </meta_attributes>
        <primitive id="grp1m0" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-31" name="monitor" interval="10s" on-fail="standby"/>
          </operations>
        </primitive>
        <primitive id="grp1m1" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-32" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="grp1m2" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="grp1m3" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-34">
            <nvpair id="nv-35" name="cpu" value="1"/>
          </utilization>
          <operations>
            <op id="op-33" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Dummy">
        <utilization id="utilization-37">
          <nvpair id="nv-38" name="cpu" value="3"/>
        </utilization>
        <operations>
          <op id="op-36" name="monitor" interval="10s" on-fail="restart"/>
        </operations>
      </primitive>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-40">
          <nvpair id="nv-41" name="priority" value="14"/>
          <nvpair id="nv-42" name="resource-stickiness" value="1"/>
          <nvpair id="nv-43" name="requires" value="quorum"/>
        </meta_attributes>
        <operations>
          <op id="op-39" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <meta_attributes id="meta_attributes-45">
          <nvpair id="nv-46" name="provides" value="unfencing"/>
        </meta_attributes>
        <operations>
          <op id="op-44" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="ord-47" first="rsc2" then="rsc3" kind="Mandatory"/>
      <rsc_location id="loc-48" rsc="rsc3">
        <rule id="rule-49" score="-INFINITY">
          <date_expression id="date-50" operation="lt" end="2024-06-01"/>
          <date_expression id="date-51" operation="gt" start="2023-01-01"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="col-52" rsc="rsc3" with-rsc="grp1" score="0" node-attribute="site"/>
      <rsc_location id="loc-53" rsc="grp0" score="-INFINITY" node="node1"/>
      <rsc_location id="loc-54" rsc="rsc2" score="100" node="node1" resource-discovery="always"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-ruled">
        <rule id="rule-15">
          <rsc_expression id="rexpr-16" class="ocf" provider="heartbeat"/>
        </rule>
        <nvpair id="nv-17" name="resource-stickiness" value="70"/>
      </meta_attributes>
    </rsc_defaults>
    <tags>
      <tag id="tag0">
        <obj_ref id="grp1m0"/>
        <obj_ref id="grp1m1"/>
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-55">
          <nvpair id="nv-56" name="fail-count-grp0m1#stop_0" value="INFINITY"/>
          <nvpair id="nv-57" name="last-failure-grp0m1#stop_0" value="1600000000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="grp0m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp0m0_last_0" operation_key="grp0m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp0m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp0m1_last_0" operation_key="grp0m1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp0m1_monitor_10000" operation_key="grp0m1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="grp0m1_last_failure_0" operation_key="grp0m1_stop_0" operation="stop" crm_feature_set="3.16.0" transition-key="3:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:1;3:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="3" rc-code="1" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp0m3" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp0m3_last_0" operation_key="grp0m3_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp0m3_monitor_10000" operation_key="grp0m3_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp1m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m0_last_0" operation_key="grp1m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp1m0_monitor_10000" operation_key="grp1m0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp1m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp1m1_monitor_10000" operation_key="grp1m1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp1m2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m2_last_0" operation_key="grp1m2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp1m3" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m3_last_0" operation_key="grp1m3_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc2_monitor_10000" operation_key="rsc2_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc3" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc3_monitor_10000" operation_key="rsc3_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="false"/>
    </tickets>
  </status>
</cib>
