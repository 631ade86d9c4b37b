<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-3" name="stonith-enabled" value="true"/>
        <nvpair id="nv-4" name="no-quorum-policy" value="freeze"/>
        <nvpair id="nv-5" name="stonith-action" value="off"/>
        <nvpair id="nv-6" name="priority-fencing-delay" value="15s"/>
        <nvpair id="nv-7" name="cluster-delay" value="30s"/>
        <nvpair id="nv-8" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="5"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="vm0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-14">
          <nvpair id="nv-15" name="allow-migrate" value="true"/>
          <nvpair id="nv-16" name="remote-node" value="guest0"/>
        </meta_attributes>
        <operations>
          <op id="op-13" name="monitor" interval="10s" on-fail="block"/>
        </operations>
      </primitive>
      <primitive id="vm1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-18">
          <nvpair id="nv-19" name="allow-migrate" value="true"/>
          <nvpair id="nv-20" name="remote-node" value="guest1"/>
        </meta_attributes>
        <operations>
          <op id="op-17" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="op-21" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-22" name="monitor" interval="120s"/>
        </operations>
      </primitive>
      <primitive id="Fencing1" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-23" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults">
        <nvpair id="nv-9" name="resource-stickiness" value="INFINITY"/>
      </meta_attributes>
      <meta_attributes id="rsc-defaults-ruled">
        <rule id="rule-10">
          <rsc_expression id="rexpr-11" class="ocf" provider="pacemaker"/>
        </rule>
        <nvpair id="nv-12" name="resource-stickiness" value="70"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-24">
          <nvpair id="nv-25" name="fail-count-rsc2#stop_0" value="INFINITY"/>
          <nvpair id="nv-26" name="last-failure-rsc2#stop_0" value="1600000000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vm0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vm0_last_0" operation_key="vm0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="vm0_monitor_10000" operation_key="vm0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="guest0" type="remote" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="guest0_last_0" operation_key="guest0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="guest0_monitor_60000" operation_key="guest0_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="vm1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vm1_last_0" operation_key="vm1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="guest1" type="remote" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="guest1_last_0" operation_key="guest1_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="rsc2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc2_monitor_10000" operation_key="rsc2_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="rsc2_last_failure_0" operation_key="rsc2_stop_0" operation="stop" crm_feature_set="3.16.0" transition-key="3:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:1;3:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="3" rc-code="1" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="Fencing1" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing1_last_0" operation_key="Fencing1_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state remote_node="true" id="guest0" uname="guest0" in_ccm="true" node_fenced="0">
      <lrm id="guest0">
        <lrm_resources>
          <lrm_resource id="vm0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vm0_last_0" operation_key="vm0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="-1:193;1:1:7:00000000-0000-0000-0000-000000000000" on_node="guest0" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="vm1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vm1_last_0" operation_key="vm1_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="guest0" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="guest0" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state remote_node="true" id="guest1" uname="guest1" in_ccm="true" node_fenced="0">
      <lrm id="guest1">
        <lrm_resources>
          <lrm_resource id="vm0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vm0_last_0" operation_key="vm0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="guest1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="guest1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="false"/>
      <ticket_state id="ticketB" granted="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
