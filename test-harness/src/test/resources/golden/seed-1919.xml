<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-4" name="stonith-enabled" value="true"/>
        <nvpair id="nv-5" name="no-quorum-policy" value="stop"/>
        <nvpair id="nv-6" name="node-health-strategy" value="migrate-on-red"/>
        <nvpair id="nv-7" name="node-health-red" value="-100"/>
        <nvpair id="nv-8" name="concurrent-fencing" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="5"/>
          <nvpair id="nv-3" name="memory" value="6"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="op-12" name="monitor" interval="10s" enabled="false"/>
        </operations>
      </primitive>
      <group id="grp1">
        <primitive id="grp1m0" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-13" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="grp1m1" class="ocf" provider="heartbeat" type="Dummy"/>
      </group>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <meta_attributes id="meta_attributes-15">
          <nvpair id="nv-16" name="provides" value="unfencing"/>
        </meta_attributes>
        <operations>
          <op id="op-14" name="monitor" interval="120s"/>
        </operations>
      </primitive>
      <primitive id="Fencing1" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-17" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_ticket id="tick-18" rsc="rsc0" ticket="ticketA" loss-policy="freeze"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-ruled">
        <rule id="rule-9">
          <rsc_expression id="rexpr-10" class="ocf" provider="heartbeat" type="Dummy"/>
        </rule>
        <nvpair id="nv-11" name="resource-stickiness" value="7"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-19">
          <nvpair id="nv-20" name="fail-count-grp1m0#monitor_10000" value="3"/>
          <nvpair id="nv-21" name="last-failure-grp1m0#monitor_10000" value="1600000000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp1m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m0_last_0" operation_key="grp1m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp1m0_monitor_10000" operation_key="grp1m0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="grp1m0_last_failure_0" operation_key="grp1m0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="3:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:1;3:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="3" rc-code="1" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp1m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp1m1_monitor_10000" operation_key="grp1m1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="Fencing1" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing1_last_0" operation_key="Fencing1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="Fencing1_monitor_120000" operation_key="Fencing1_monitor_120000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="120000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true" standby="true"/>
    </tickets>
  </status>
</cib>
