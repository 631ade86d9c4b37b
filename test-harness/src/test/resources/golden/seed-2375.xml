<cib validate-with="pacemaker-3.0" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-5" name="stonith-enabled" value="true"/>
        <nvpair id="nv-6" name="symmetric-cluster" value="false"/>
        <nvpair id="nv-7" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="maintenance" value="true"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="6"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="vm0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-10">
          <nvpair id="nv-11" name="allow-migrate" value="true"/>
          <nvpair id="nv-12" name="remote-node" value="guest0"/>
        </meta_attributes>
        <operations>
          <op id="op-8" name="monitor" interval="10s"/>
          <op id="op-9" name="start" interval="0" timeout="30s"/>
        </operations>
      </primitive>
      <group id="grp1">
        <meta_attributes id="meta_attributes-13">
          <nvpair id="nv-14" name="maintenance" value="true"/>
          <nvpair id="nv-15" name="migration-threshold" value="2"/>
          <nvpair id="nv-16" name="critical" value="false"/>
        </meta_attributes>
        <primitive id="grp1m0" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="grp1m1" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-17" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-19">
          <nvpair id="nv-20" name="allow-unhealthy-nodes" value="true"/>
        </meta_attributes>
        <operations>
          <op id="op-18" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-21" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="col-22" rsc="rsc2" with-rsc="grp1m0" score="5000"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vm0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vm0_last_0" operation_key="vm0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="vm0_monitor_10000" operation_key="vm0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:4;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="4" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="guest0" type="remote" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="guest0_last_0" operation_key="guest0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="guest0_monitor_60000" operation_key="guest0_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="grp1m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m0_last_0" operation_key="grp1m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp1m0_monitor_10000" operation_key="grp1m0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp1m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc2_monitor_10000" operation_key="rsc2_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state remote_node="true" id="guest0" uname="guest0" in_ccm="true" node_fenced="0">
      <lrm id="guest0">
        <lrm_resources>
          <lrm_resource id="vm0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vm0_last_0" operation_key="vm0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="guest0" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp1m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="guest0" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp1m1_monitor_10000" operation_key="grp1m1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="guest0" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="false"/>
    </tickets>
  </status>
</cib>
