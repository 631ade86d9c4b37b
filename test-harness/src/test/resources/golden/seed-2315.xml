<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-15" name="stonith-enabled" value="false"/>
        <nvpair id="nv-16" name="no-quorum-policy" value="stop"/>
        <nvpair id="nv-17" name="node-pending-timeout" value="10min"/>
        <nvpair id="nv-18" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="3"/>
        </utilization>
      </node>
      <node id="2" uname="node2">
        <instance_attributes id="instance_attributes-3">
          <nvpair id="nv-4" name="site" value="b"/>
        </instance_attributes>
        <utilization id="utilization-5">
          <nvpair id="nv-6" name="cpu" value="1"/>
        </utilization>
      </node>
      <node id="3" uname="node3">
        <utilization id="utilization-7">
          <nvpair id="nv-8" name="cpu" value="1"/>
        </utilization>
      </node>
      <node id="4" uname="node4">
        <instance_attributes id="instance_attributes-9">
          <nvpair id="nv-10" name="site" value="b"/>
          <nvpair id="nv-11" name="standby" value="true"/>
        </instance_attributes>
        <utilization id="utilization-12">
          <nvpair id="nv-13" name="cpu" value="1"/>
          <nvpair id="nv-14" name="memory" value="4"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <utilization id="utilization-22">
          <nvpair id="nv-23" name="cpu" value="3"/>
          <nvpair id="nv-24" name="memory" value="1"/>
        </utilization>
        <meta_attributes id="meta_attributes-25">
          <nvpair id="nv-26" name="resource-stickiness" value="200"/>
          <nvpair id="nv-27" name="multiple-active" value="stop_only"/>
        </meta_attributes>
        <operations>
          <op id="op-21" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-28" rsc-pattern="." score="5000" node="node4"/>
      <rsc_location id="loc-29" rsc="rsc0" score="-100" node="node1"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults">
        <nvpair id="nv-19" name="resource-stickiness" value="INFINITY"/>
        <nvpair id="nv-20" name="failure-timeout" value="60s"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-30">
          <nvpair id="nv-31" name="standby" value="true"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="00000000000000000000000000000000" op-force-restart=" x " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc0_monitor_10000" operation_key="rsc0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="removed" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="removed_last_0" operation_key="removed_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="instance_attributes-32">
          <nvpair id="nv-33" name="shutdown" value="1600000000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="removed" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="removed_last_0" operation_key="removed_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node3" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="removed" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="removed_last_0" operation_key="removed_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="5:8;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node3" call-id="1" rc-code="8" op-status="5" interval="0" last-rc-change="1699999990" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="removed_monitor_10000" operation_key="removed_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node3" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="removed_last_failure_0" operation_key="removed_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="3:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:7;3:1:0:00000000-0000-0000-0000-000000000000" on_node="node3" call-id="3" rc-code="7" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="4" uname="node4" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="4">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="removed" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="removed_last_0" operation_key="removed_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketB" granted="false" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
