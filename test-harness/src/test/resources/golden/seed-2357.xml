<cib validate-with="pacemaker-3.5" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-5" name="stonith-enabled" value="false"/>
        <nvpair id="nv-6" name="node-health-strategy" value="custom"/>
        <nvpair id="nv-7" name="node-health-red" value="-100"/>
        <nvpair id="nv-8" name="node-health-base" value="5"/>
        <nvpair id="nv-9" name="stop-orphan-resources" value="false"/>
        <nvpair id="nv-10" name="stonith-action" value="reboot"/>
        <nvpair id="nv-11" name="priority-fencing-delay" value="15s"/>
        <nvpair id="nv-12" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="b"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="5"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <bundle id="bun0">
        <podman image="pcmk:http" replicas="1" promoted-max="1"/>
        <network ip-range-start="192.168.0.131" host-netmask="24"/>
        <primitive id="bun0p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-14" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </bundle>
      <group id="grp1">
        <meta_attributes id="meta_attributes-22">
          <nvpair id="nv-23" name="ordered" value="false"/>
        </meta_attributes>
        <primitive id="grp1m0" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-15" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="grp1m1" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-17">
            <nvpair id="nv-18" name="cpu" value="2"/>
          </utilization>
          <operations>
            <op id="op-16" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="grp1m2" class="ocf" provider="heartbeat" type="Dummy"/>
      </group>
    </resources>
    <constraints>
      <rsc_location id="loc-19" rsc-pattern="!cln" score="-INFINITY" node="node1"/>
    </constraints>
    <op_defaults>
      <meta_attributes id="op-defaults">
        <nvpair id="nv-13" name="timeout" value="42s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="grp1m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m0_last_0" operation_key="grp1m0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp1m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp1m1_monitor_10000" operation_key="grp1m1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun0-podman-0" type="podman" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun0-podman-0_last_0" operation_key="bun0-podman-0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun0-podman-0_monitor_60000" operation_key="bun0-podman-0_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun0-ip-192.168.0.131" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun0-ip-192.168.0.131_last_0" operation_key="bun0-ip-192.168.0.131_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun0-ip-192.168.0.131_monitor_60000" operation_key="bun0-ip-192.168.0.131_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun0-0" type="remote" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="bun0-0_last_0" operation_key="bun0-0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="removed" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="removed_last_0" operation_key="removed_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="removed_monitor_10000" operation_key="removed_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state remote_node="true" id="bun0-0" uname="bun0-0" in_ccm="true" node_fenced="0">
      <transient_attributes id="bun0-0">
        <instance_attributes id="instance_attributes-20">
          <nvpair id="nv-21" name="master-bun0p" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="bun0-0">
        <lrm_resources>
          <lrm_resource id="bun0p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="bun0p_last_0" operation_key="bun0p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="bun0-0" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="bun0p_monitor_10000" operation_key="bun0p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="bun0-0" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="removed" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="removed_last_0" operation_key="removed_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="bun0-0" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
